// @module-tag slow
/**
 * Tests the grading of the control loop exercise: any correct design passes, and each wrong one gets a
 * specific reason.
 */
import { expect, test } from 'vitest';
import { check } from '../../src/compact/driver/check.ts';
import { type Edit, withEdits } from '../../src/generator/content/mdx/mdx-cells.ts';
import { runAtBuild } from '../../src/generator/programs/prerender.ts';
import { readPartVariant } from '../../src/generator/programs/small.ts';

const PART = 'content/cells/small/loop.ts';
const SOLVED = /^solved$/;

const edited = (...edits: Edit[]): string => withEdits(PART, readPartVariant(PART, 'other-solution'), edits);

const onEachEvent = (body: string): string => `export async function loop(api, { own, other }, work) {
  let last = Promise.resolve();
  const inTurn = (object) => (last = last.then(() => api.attempt(() => work(object))));
  const known = new Map();
  for (const path of [own, other]) api.watch(path + '?watch=true', (object, event) => { ${body} });
}`;
const cache = (forget: string): string =>
  onEachEvent(
    `if (path === own) { known.set(object.metadata.name, object); ${forget} } known.forEach(inTurn);`,
  );

const ATTEMPT = 'await api.attempt(() => work(object))';
const FLAGS = 'let isBusy = false;\n  let hasNews = false;';

test.each([
  [
    'a copy that the watch updates',
    cache("if (event === 'DELETED') known.delete(object.metadata.name);"),
    SOLVED,
  ],
  ['a queue of calls', onEachEvent('api.list(own).then((all) => all.forEach(inTurn));'), SOLVED],
  ['its own catch', edited([ATTEMPT, 'await work(object).catch(console.error)']), SOLVED],
  ['a copy that never forgets', cache(''), /its ReplicaSet is deleted/],
  ['work for the event’s object', onEachEvent('inTurn(object);'), /got a Pod/],
  [
    'one extra round',
    edited(['while (hasNews)', 'for (let n = 0; n < 2 && hasNews; n++)']),
    /an extra round/,
  ],
  [
    'news cleared after the round',
    edited(['await round();', 'await round(); hasNews = false;']),
    /during a round/,
  ],
  [
    'news cleared after the list',
    edited(['api.list(own)', 'api.list(own).finally(() => (hasNews = false))']),
    /waiting for its list/,
  ],
  ['one list for all rounds', edited(['api.list(own)', '(round.list ??= api.list(own))']), /old copy of web/],
  [
    'all objects at once',
    edited([
      'await round()',
      'await Promise.all((await api.list(own)).map((o) => api.attempt(() => work(o))))',
    ]),
    /^Two calls to work\(\) ran/,
  ],
  ['no catch', edited([ATTEMPT, 'await work(object)']), /threw an error for miner/],
  ['shared variables', `${edited([FLAGS, ''])}\n${FLAGS}`, /inside the function/],
  [
    'a timer',
    edited(['isBusy = true;', 'setTimeout(round, 5);']),
    /^loop.ts, line \d+: You can't use a timer/,
  ],
  ['a debounce', edited(['isBusy = true;', 'clearTimeout(0);']), /You can't use a timer/],
  [
    'only the newest object',
    edited(['await api.list(own)', '(await api.list(own)).slice(-1)']),
    /skipped web/,
  ],
  [
    'no second try after an error',
    edited([
      ATTEMPT,
      'if (!round[object.metadata.name]) await work(object).catch(() => (round[object.metadata.name] = 1))',
    ]),
    /gave up on miner/,
  ],
  [
    'the controller’s paths',
    edited(['{ own, other }:', '{ own }:'], ['let isBusy', "const other = '/pods';\nlet isBusy"]),
    /node-1 has joined.*Use those parameters/,
  ],
  [
    'only the changed object in own',
    onEachEvent(
      "if (path === other) api.list(own).then((all) => all.forEach(inTurn)); else if (event !== 'DELETED') inTurn(object);",
    ),
    /db-3 still waits.*a whole round/,
  ],
  ['a watch without its parameter', edited(['own}?watch=true', 'own}']), /Add \?watch=true/],
])('a loop with %s gets the expected verdict', async (_, text, verdict) => {
  const { outputs } = await runAtBuild(PART, { text });
  const failed = check([], outputs).filter(({ passed, isUntried }) => !passed && !isUntried);
  expect(failed[0]?.words ?? 'solved').toMatch(verdict);
  expect(failed.slice(1)).toEqual([]);
});
