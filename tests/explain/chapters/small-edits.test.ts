/**
 * Drops, swaps and repeats lines of the chapters' files, and checks that the caption, the record and the verdict
 * agree at the frame where the picture rests.
 */

import { fewThenSlow, fewUnlessSoak, scaleForSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type PageState, recordedPodOf } from '../../../src/browser/pages/chapter/page-state.ts';
import type { ChapterLog } from '../../../src/compact/chapters/chapter-log.ts';
import { clusterChapters, taskWithId } from '../../../src/explain/chapters/chapters.ts';
import { type ClusterState, clusterAt, rowsOf } from '../../../src/explain/chapters/cluster-at.ts';
import { describeEnding } from '../../../src/explain/chapters/describe-run.ts';
import { applyEdits } from '../../../src/explain/chapters/files.ts';
import { type PodFacts, readPodFacts, statusOf } from '../../../src/explain/chapters/pod-facts.ts';
import { readRecords } from '../../../src/explain/chapters/pod-record.ts';
import { toYaml } from '../../../src/explain/object-text.ts';
import { after, openPage, runsOfEdit, SECTIONS, scrollTo } from '../../browser/pages/chapter/open-page.ts';
import { readBookFiles, runEdit } from './run-edit.ts';

const CHANGES = {
  drop: (lines: string[], at: number) => lines.toSpliced(at, 1),
  repeat: (lines: string[], at: number) => lines.toSpliced(at, 0, lines[at] ?? ''),
  swap: (lines: string[], at: number, other: number) =>
    lines.with(at, lines[other] ?? '').with(other, lines[at] ?? ''),
  negate: (lines: string[], at: number) =>
    lines.with(at, lines[at]?.replace(/if \((.*?)\)(?= [a-z{]|$)/, 'if (!($1))') ?? ''),
};

/** Each chapter's file, with its warm-up or without, and with one change to a line in a function. */
const anyCase = fc
  .record({ chapter: fc.constantFrom(...clusterChapters), isWarm: fc.boolean() })
  .chain(({ chapter: { number, file, warmUp }, isWarm }) => {
    const book = readBookFiles(number)[file] ?? '';
    const lines = applyEdits(book, isWarm ? warmUp.edits : []).split('\n');
    const line = fc.constantFrom(...lines.flatMap((text, at) => (/^ +\w.*[;,)]$/.test(text) ? at : [])));
    return fc
      .tuple(fc.constantFrom(...Object.entries(CHANGES)), line, line)
      .map(([[name, change], at, other]) => ({
        title: `${name} “${lines[at]?.trim()}” in ${file}`,
        number,
        book,
        code: change(lines, at, other).join('\n'),
        commands: warmUp.typed,
      }));
  });
const cases = await fc.sample(fc.noBias(anyCase), { seed: 1, numRuns: scaleForSoak(240) });

const containerOf = ({ sandbox }: PodFacts): string | undefined => sandbox?.container;
const NAMES = String.raw`((?:[\w-]+(?:, | and ))*[\w-]+)`;

/** What a caption can say about Pods, and when that's true. `#` stands for their names. */
const CLAIMS: [string, (pod: PodFacts, words: string[]) => unknown][] = [
  [
    String.raw`# (?:is|are) stored(?: with that \w+| with those fields| without that \w+| with other \w+)?[.,]`,
    ({ stored }) => stored,
  ],
  ['# (?:is|are) stored as `(\\w+)`', ({ stored }, [status]) => stored && statusOf(stored) === status],
  [
    '# (?:is|are) stored with the [a-z ]+ `[^`]*?([^`=: .]+)`',
    ({ stored }, [value = '?']) => stored && toYaml(stored).includes(value),
  ],
  [
    '# (?:is|are) stored without the \\w+ `([^`=:]+)',
    ({ stored }, [text = '']) => stored && !toYaml(stored).includes(text),
  ],
  ['# (?:is|are) (?:never stored|deleted)', ({ stored }) => !stored],
  [String.raw`# (?:go|goes|is assigned|are assigned) to (node-\d)`, ({ node }, [named]) => node === named],
  ['# stays? without a node', ({ stored, node }) => stored && !node],
  [
    String.raw`# (?:is|are) (?:prepared|deleted, but still) on ((?:node-\d(?:, | and )?)+)`,
    ({ hosts }, [named]) => hosts.join() === named?.match(/node-\d/g)?.join(),
  ],
  ['# (?:(?:is|are) gone from|gets? no sandbox)', ({ hosts }) => hosts.length === 0],
  ['# (?:is|are) running', (pod) => containerOf(pod) === 'running'],
  [String.raw`# gets? \d+ restarts?, but ends? up dead`, (pod) => containerOf(pod) === 'exited'],
  ['# (?:is|are) removed and prepared again', (pod) => containerOf(pod) === 'created'],
  ['# (?<!but )(?:ends? up|is|are) dead', (pod) => containerOf(pod) === 'exited'],
  ['# (?:has|have) a (?:new )?container (?:on|that doesn’t start)', (pod) => containerOf(pod) === 'created'],
  ['# gets? a sandbox, but no container', (pod) => pod.sandbox && !containerOf(pod)],
  ['database has # as `(\\w+)`', ({ stored }, [status = '?']) => stored && toYaml(stored).includes(status)],
  [
    '`curl` (?:finds no address for|can’t reach|is refused at|doesn’t find) #',
    ({ answer }) => answer && answer.result !== 'welcome',
  ],
  ['# answers? `curl`', ({ answer }) => answer?.result === 'welcome'],
  // These are about an event, so they only need the Pod to have got that far.
  ['It only works when the kubelet gets #', ({ hosts, stored }) => hosts.length > 0 || !stored],
  ['(?:fails to|refuses to|rejects) [^:]*?#(?:’s container)?(?::| \\()', () => true],
];

/** Returns each claim in a caption, and whether it holds. */
function checkClaims(text: string, cluster: ClusterState): [string, boolean][] {
  return CLAIMS.flatMap(([pattern, holds]) =>
    [...text.matchAll(new RegExp(pattern.replace('#', NAMES), 'g'))].map(
      ([claim, names = '', ...words]): [string, boolean] => {
        const pods = names.split(/, | and /).filter((name) => /^(nginx|redis|blog|helper|miner)/.test(name));
        return [claim, pods.length > 0 && pods.every((name) => holds(readPodFacts(cluster, name), words))];
      },
    ),
  );
}

const listEvents = (log: ChapterLog): unknown =>
  JSON.parse(
    JSON.stringify(
      rowsOf(log).flatMap(({ event }) => event ?? []),
      (key, value) => (key === 'uid' || key === 'resourceVersion' ? undefined : value),
    ),
  );

/** Checks the record and the verdict against the cluster at the picture's moment, and returns that cluster. */
function checkRestingFrame(state: PageState): ClusterState {
  const { shown, verdict, book } = state;
  const cluster = clusterAt(shown.log, shown.range?.to);
  const pod = recordedPodOf(state, shown.range?.from) ?? '';
  const { stored, node } = readPodFacts(cluster, pod);
  const { entries = [] } = readRecords(shown.log, shown.range?.to).get(pod) ?? {};
  const fields = ['nodeName', 'status'].map((name) => entries.find(({ field }) => field === name)?.value);
  expect(fields, `the record of ${pod}`).toEqual([node, stored?.status?.reason ?? stored?.status?.phase]);
  if (shown.cause) expect(shown.summary).toContain(pod);
  // In this test, a task's praise is its ID.
  if (verdict?.isDone) expect(taskWithId(verdict.text).findProblem(cluster)).toBeUndefined();
  // A verdict is only about a test's run if the run on the screen has no problem.
  else if (verdict?.testRun) expect(book.chapter.warmUp.findProblem(cluster)).toBeUndefined();
  else if (verdict)
    expect(verdict.text.toLowerCase()).toBe(
      `Not yet: ${book.chapter.warmUp.findProblem(cluster)}`.toLowerCase(),
    );
  return cluster;
}

for (const [group, options] of fewThenSlow(fewUnlessSoak(cases, 50), 20))
  test.for(group)(
    'the caption, the record and the verdict agree after a change: $title',
    options,
    async ({ number, book, code, commands }) => {
      const edit = await runEdit(number, [[book, code]], { commands }).catch((error: Error) => {
        // The file doesn't compile, so there's no run to describe.
        expect(error.message).toMatch(/shows no log|SyntaxError/);
      });
      if (!edit) return;
      const { log, comparison, view } = edit;
      const state = after(openPage(number, comparison.book.log), scrollTo(SECTIONS.card), {
        type: 'finished',
        runs: runsOfEdit(edit),
      });
      expect(state.shown.summary).toBe(view.caption);
      const cluster = checkRestingFrame(state);
      expect(view.caption.match(/\.( |$)/g)?.length, view.caption).toBeLessThanOrEqual(2);
      if (log.isCutOff) return expect(view.caption).toContain('We cut this run off');
      if (log.bug && !view.cause) return expect(view.caption).toBe(describeEnding(log));
      if (/no effect|never runs|changes no event/.test(view.caption))
        return expect(listEvents(log)).toEqual(listEvents(comparison.book.log));
      if (!view.cause) return expect(view.caption).toContain('in another order');
      const claims = checkClaims(view.caption.replace(view.cause.caption, ''), cluster);
      expect(claims, view.caption).not.toEqual([]);
      expect(
        claims.filter(([, holds]) => !holds),
        view.caption,
      ).toEqual([]);
      expect(view.cause.moment).toBeLessThanOrEqual(view.moment ?? 0);
    },
  );
