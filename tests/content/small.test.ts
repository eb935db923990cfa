// @module-tag slow
/**
 * Tests the course in which readers build a compact control plane: its text, its exercises, and kubectl's
 * output.
 */
import { readdirSync } from 'node:fs';
import { basename } from 'node:path';
import { describe, expect, test } from 'vitest';
import { check, storeLogIn } from '../../src/compact/driver/check.ts';
import { COURSE, courseExercises, LOOP_EXERCISE } from '../../src/explain/course.ts';
import { withEdits } from '../../src/generator/content/mdx/mdx-cells.ts';
import { sectionsOf } from '../../src/generator/content/sections.ts';
import { readCardText } from '../../src/generator/programs/card-files.ts';
import { runAtBuild } from '../../src/generator/programs/prerender.ts';
import { readProgramFile } from '../../src/generator/programs/program-file.ts';
import { readPartVariant } from '../../src/generator/programs/small.ts';
import { withFile } from '../../src/runtime/card-text.ts';
import { expectSentence } from './sentences.ts';
import { smallFiles } from './small-files.ts';

const course = sectionsOf({ slug: COURSE, title: '', steps: [] })
  .map(({ text }) => text)
  .join('');
const files = smallFiles();
const onYourMachine = [
  'serve.ts',
  'parts.ts',
  'brake.ts',
  'listen.ts',
  'docker.ts',
  'docker-kubelet.ts',
  'pod-worker.ts',
];

test('the course states the right number of lines of code', () => {
  const lines = Object.values(files).join('\n').split('\n').length;
  expect(course).toContain(`about ${(Math.round(lines / 100) * 100).toLocaleString('en')} short lines`);
});

test('the course shows each file', () => {
  const shown = [...course.matchAll(/(?:file="small\/|<SmallFile name=")([^"]+\.ts)"/g)];
  expect([...new Set(shown.map(([, name]) => name))].sort()).toEqual(Object.keys(files));
});

test('the files that run in the page only import each other, and use no timers', () => {
  const parts = Object.entries(files).filter(([name]) => !onYourMachine.includes(name));
  const code = parts.map(([, text]) => text).join('\n');
  expect(code.match(/from '(?!\.\/[\w-]+\.ts').*/g)).toBeNull();
  expect(code).not.toMatch(/setTimeout|setInterval|Date\b/);
  for (const name of ['scheduling.ts', 'kubelet.ts', 'docker-kubelet.ts', 'controller.ts'])
    expect(files[name]).not.toMatch(/from '\.\/(?:store|registry|api-server)/);
});

const ALL = ['start scheduler', 'start kubelet node-1', 'start kubelet node-2'];
const RUN = 'kubectl run nginx --image nginx';

/** Runs commands in a card, and returns the output with runs of spaces collapsed. */
async function printed(
  commands: readonly string[],
  part = 'kubelet',
  edit?: [string, string],
): Promise<string> {
  const file = `small/${part}.ts`;
  const yaml = commands.map((command) => `- ${command}`).join('\n');
  const text = withFile(withEdits(file, readCardText(file), edit ? [edit] : []), 'commands.yaml', yaml);
  const { outputs } = await runAtBuild(`content/cells/${file}`, { text });
  return outputs
    .map((output) => ('text' in output ? output.text : output.error.message))
    .join('\n')
    .replace(/ +/g, ' ');
}

describe('our kubectl', () => {
  test('runs, gets, watches, describes and deletes nginx', async () => {
    const verbs = ['get po', 'get pods -w', 'describe pod nginx', 'delete pod nginx', 'get pods'];
    const output = await printed([...ALL, RUN, ...verbs.map((verb) => `kubectl ${verb}`), 'draw nginx']);
    expect(output).toContain('$ kubectl get po\nNAME STATUS NODE\nnginx Running node-1\n');
    expect(output).toContain('-w\nNAME STATUS NODE\nnginx Running node-1\n');
    expect(output).toMatch(/Node: node-1.*Status: Running/s);
    expect(output).toMatch(/pod "nginx" deleted.*No resources found/s);
    expect(output.match(/(?<=^ )\d .*nginx.*/gm)).toEqual([
      '3 kubectl: creates nginx',
      '4 scheduler: nginx → node-1',
      '5 kubelets: nginx is Running',
      '6 kubectl: deletes nginx',
    ]);
  });

  test('a refused write is in the log, below its command', async () => {
    expect(await printed([RUN, RUN])).toMatch(/\(AlreadyExists\).*\n - kubectl: refused: AlreadyExists$/);
  });

  test('a Pod stays Pending until a node exists and has room for it', async () => {
    const runs = ['a', 'b', 'c', 'd'].map((name) => `kubectl run ${name} --image nginx`);
    const look = 'kubectl get pod d --no-headers';
    const commands = ['start scheduler', ...runs, 'start kubelet big', look, 'kubectl delete pod a', look];
    expect((await printed(commands)).match(/^d .*/gm)).toEqual(['d Pending <none>', 'd Running big']);
  });
});

describe('a mistake is reported with its line', () => {
  test.each([
    ['store', 'this.#log.push(change);'],
    ['registry', 'mutate(sent);'],
    ['admission', "const { team = '' } = pod.metadata.labels ?? {};"],
    ['scheduler', 'return room;'],
    ['kubelet', '// A real kubelet would start the containers here.'],
  ])('an exception in %s.ts', async (part, code) => {
    const line =
      readCardText(`small/${part}.ts`)
        .split('\n')
        .findIndex((each) => each.includes(code)) + 1;
    await expect(printed([...ALL, RUN], part, [code, "throw new Error('Oops');"])).rejects.toThrow(
      new RegExp(`small/${part}.ts:${line}:\\d+ Error: Oops`),
    );
  });

  test('a command that does not exist', async () => {
    await expect(printed([RUN, 'start etcd'])).rejects.toThrow(/^commands.yaml:2:1 .*start scheduler/);
  });

  test('a kubelet that reacts to its own writes is stopped', async () => {
    const edit: [string, string] = ["if (pod.status?.phase !== 'Pending') return;", ''];
    await expect(printed([...ALL, RUN], 'kubelet', edit)).rejects.toThrow(/Stopped after 100 writes/);
  });
});

describe.each([...courseExercises, LOOP_EXERCISE])('the exercise %s', (key) => {
  const part = `content/cells/${key}`;
  const outputsOf = async (text: string) => (await runAtBuild(part, { text })).outputs;
  const resultsOf = async (text: string) => check([], await outputsOf(text));
  const nearMisses = readdirSync(part.replace('.ts', ''))
    .filter((name) => name.startsWith('near-miss-'))
    .map((name) => basename(name, '.ts'));

  test('both solutions pass', async () => {
    for (const text of [readProgramFile(part), readPartVariant(part, 'other-solution')]) {
      const results = await resultsOf(text);
      expect(results.filter(({ passed }) => !passed)).toEqual([]);
      expectSentence(results.at(-1)?.outcome);
    }
  });

  test('the starter and each typical wrong answer fail with the recorded message', async () => {
    const messages: string[] = [];
    for (const which of ['starter', ...nearMisses]) {
      const outputs = await outputsOf(readPartVariant(part, which));
      const message = check([], outputs).find(({ passed }) => !passed)?.words ?? '';
      expect(message, which).toContain(outputs.map(storeLogIn).at(-1)?.problem ?? 'a problem in the log');
      messages.push(`${which}: ${message}`);
    }
    expect(nearMisses.length).toBeGreaterThanOrEqual(3);
    await expect(`${messages.join('\n')}\n`).toMatchFileSnapshot(`small-told/${basename(key, '.ts')}.txt`);
  });

  test('the starter has the solution’s imports and signature', () => {
    const headOf = (text: string): string | undefined => /^.*?^\): /ms.exec(text)?.[0];
    expect(headOf(readCardText(key))).toBe(headOf(readProgramFile(part)));
  });
});

test('the log of a runaway controller is truncated, with a count of the remaining rows', async () => {
  const part = 'content/cells/small/reconcile.ts';
  const { outputs } = await runAtBuild(part, { text: readPartVariant(part, 'near-miss-always-creates') });
  const last = outputs.map(storeLogIn).at(-1)?.commands.at(-1);
  // The writes are one ReplicaSet, 100 Pods, and six Pods bound and started. 12 are shown, plus the error.
  expect(last).toMatchObject({ rows: { length: 13 }, more: 1 + 100 + 2 * 6 - 12 });
});
