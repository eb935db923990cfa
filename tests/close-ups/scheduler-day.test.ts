/** Steps 13 and 14 say what a reader's own function did, for one Pod and on the busy day. */
import { expect, test } from 'vitest';
import { closeUp as filter } from '../../src/browser/pictures/close-ups/steps/filter.tsx';
import { closeUp as score } from '../../src/browser/pictures/close-ups/steps/score.tsx';
import { draw, play, programOf, runText } from './play.ts';
import { code } from './solutions.ts';

const scoring = (points: string, busyDay = true) => code({ busyDay }, ['return 0;', `return ${points};`]);
const share = 'node.requested.milliCpu / node.allocatable.milliCpu';

test.each([
  [`100 * ${share}`, false, 'gave every node 0. These nodes are empty, so try the busy day.'],
  ["node.name === 'node-3' ? 9 : 0", false, 'preferred node-3, but not by enough. node-1 still wins.'],
  ["node.name === 'node-1' ? 9 : 0", false, 'backed node-1, which would have won anyway.'],
  [`Math.round(100 * ${share})`, true, 'moved 20 Pods: node-2 and node-6 stay empty, and every Pod fits.'],
  ["node.name === 'node-2' ? 1 : 0", true, 'was outweighed, so no Pod moved.'],
  ['allNodes().length', true, 'gave every node 6.'],
  ['2000', true, 'failed, so 24 Pods stay Pending.'],
])('a score of %s, with busyDay = %s', async (points, busyDay, words) => {
  expect((await play(score, scoring(points, busyDay))).caption).toContain(`Your plugin ${words}`);
});

test('both steps have the same day, and a plugin that does nothing moves no Pod', async () => {
  const days = [await play(score, { busyDay: true }), await play(filter, { busyDay: true })];
  const [scored = [], filtered] = days.map(({ facts }) => facts.day?.pods.map(({ node }) => node));
  expect(scored.filter((node) => node.with === node.without)).toHaveLength(24);
  expect(filtered).toEqual(scored);
});

test('a Pod that didn’t fit opens with the scheduler’s reason', async () => {
  const run = await runText(code({ busyDay: true })(programOf(score)));
  expect(draw(score, run, { subject: 'default/ml-24' }).text).toContain('6 Insufficient cpu');
});
