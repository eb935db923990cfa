/**
 * Uses V8 coverage to check that the engine code that the book quotes really runs. For Part 2, the program
 * is the headline command, `kubectl run nginx`.
 */
// @module-tag slow

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { assert, expect, test } from 'vitest';
import { loadCloseUp } from '../../../src/browser/pictures/close-ups/load-close-up.ts';
import { type BookStep, bookSteps, partTwoSteps } from '../../../src/generator/content/steps.ts';

const root = resolve(import.meta.dirname, '../../..');

/** The quoted regions that the headline command doesn't run, each with the reason. */
const otherCases: Readonly<Record<string, string>> = {
  'packages/simulator/src/apiserver/admission/policies/validating-policies.ts#policies':
    'a new cluster has no admission policies',
  'packages/simulator/src/apiserver/admission/webhook-dispatch.ts#at-once': 'a new cluster has no webhooks',
  'packages/simulator/src/apiserver/authenticators/service-account-token.ts#is-valid':
    'kubectl, the scheduler and the kubelet show certificates, not tokens',
  'packages/simulator/src/apiserver/auth/escalation.ts#confirm-role': 'the command creates no role',
  'packages/simulator/src/apiserver/managed-fields/updater.ts#changed':
    'managedFields are worked out when somebody looks at them (docs/decisions/003)',
  'packages/simulator/src/apiserver/validation/pods/pod-update.ts#frozen': "nobody changes the Pod's spec",
  'packages/simulator/src/kubectl/clientcmd/in-cluster.ts#in-cluster': 'kubectl runs outside of the cluster',
  'packages/simulator/src/etcd/members/raft-node.ts#ready': 'a single etcd member runs without Raft',
  'packages/simulator/src/raft/leadership.ts#commit': 'a single etcd member runs without Raft',
  'packages/simulator/src/wire/certificates/certificate.ts#refusal':
    'a run only works out its bytes and certificates when a program asks for them',
  'packages/simulator/src/wire/certificates/rsa.ts#is-signed-with':
    'a run only works out its bytes and certificates when a program asks for them',
  'packages/simulator/src/wire/tls/record.ts#cipher':
    'a run only works out its bytes and certificates when a program asks for them',
};

interface Range {
  readonly startOffset: number;
  readonly endOffset: number;
  readonly count: number;
}

interface Coverage {
  readonly result: readonly {
    readonly url: string;
    readonly functions: readonly { readonly ranges: readonly Range[] }[];
  }[];
}

/** A file's coverage: for each function, its whole range and then its blocks. Empty if it wasn't loaded. */
type FileCoverage = readonly (readonly Range[])[];

const regionsIn = ({ text }: BookStep) =>
  [...text.matchAll(/<Region file="([^"]+)" name="([^"]+)"/g)].map(([, file = '', name = '']) => ({
    file,
    name,
  }));

function findRegionsNotRun(program: string, steps: readonly BookStep[]): string[] {
  const functionsOf = collectCoverage(program);
  return steps
    .flatMap(regionsIn)
    .filter(({ file, name }) => !didRegionRun(file, name, functionsOf(file)))
    .map(({ file, name }) => `${file}#${name}`)
    .sort();
}

test('`kubectl run nginx` executes the engine code that Part 2 quotes, except for the listed regions', () => {
  expect(partTwoSteps().flatMap(regionsIn).length).toBeGreaterThan(40);
  expect(
    findRegionsNotRun('prologue/headline.ts', partTwoSteps()),
    'run these, or say above which other case they show',
  ).toEqual(Object.keys(otherCases).sort());
});

test.each(bookSteps().filter(({ part }) => part === 3))(
  '$name: the step’s program executes the engine code that its text quotes',
  async (step) => {
    expect(regionsIn(step), `quote the engine in ${step.file}, with <Region>`).not.toEqual([]);
    const closeUp = await loadCloseUp(step.name);
    assert(closeUp, `add src/browser/pictures/close-ups/steps/${step.name}.tsx`);
    expect(findRegionsNotRun(closeUp.program, [step])).toEqual([]);
  },
);

/**
 * Runs a program, and returns its coverage by file. V8's offsets match the TypeScript source, because Node.js
 * replaces types with spaces.
 */
function collectCoverage(program: string): (file: string) => FileCoverage {
  const folder = mkdtempSync(join(tmpdir(), 'one-pod-coverage-'));
  try {
    const { status, stderr } = spawnSync(process.execPath, [`content/cells/${program}`], {
      cwd: root,
      env: { ...process.env, NODE_V8_COVERAGE: folder },
      encoding: 'utf8',
    });
    expect(status, stderr).toBe(0);
    const scripts = readdirSync(folder).flatMap(
      (name) => (JSON.parse(readFileSync(join(folder, name), 'utf8')) as Coverage).result,
    );
    return (file) =>
      scripts
        .find(({ url }) => url === pathToFileURL(join(root, file)).href)
        ?.functions.map(({ ranges }) => ranges) ?? [];
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Whether each outermost function in the region was called or, inside a function, any of its code ran. */
function didRegionRun(file: string, name: string, [module, ...functions]: FileCoverage): boolean {
  if (!module) return false;
  const source = readFileSync(join(root, file), 'utf8');
  const start = source.indexOf(`// region: ${name}\n`);
  expect(start, `${file} has no region ${name}`).toBeGreaterThan(-1);
  const end = source.indexOf('// endregion', start);
  const isWithin = ([whole]: readonly Range[], from: number, to: number) =>
    whole !== undefined && whole.startOffset >= from && whole.endOffset <= to;
  const isAround = ([whole]: readonly Range[]) =>
    whole !== undefined && whole.startOffset < start && whole.endOffset > end;
  if (!functions.some(isAround)) {
    const declared = functions.filter((each) => isWithin(each, start, end));
    const outermost = declared.filter(
      (each) =>
        !declared.some(
          (other) =>
            other !== each && isWithin(each, wholeRange(other).startOffset, wholeRange(other).endOffset),
        ),
    );
    return outermost.every((each) => wholeRange(each).count > 0);
  }
  // V8 lists outer ranges first, so an inner range overwrites their count.
  const counts = new Int32Array(source.length);
  for (const { startOffset, endOffset, count } of functions.flat())
    counts.fill(count, startOffset, endOffset);
  const lines = source.slice(source.indexOf('\n', start) + 1, end);
  return [...lines.matchAll(/\S+/g)].some(({ index }) => (counts[end - lines.length + index] ?? 0) > 0);
}

const wholeRange = ([whole]: readonly Range[]): Range => whole as Range;
