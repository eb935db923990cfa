import { expect, test } from 'vitest';
import { readSettings, withSettings } from '../../../../src/browser/pictures/close-ups/settings.ts';
import { closeUp } from '../../../../src/browser/pictures/close-ups/steps/etcd-and-raft.tsx';
import { codeSolution } from '../../../../src/generator/content/workshop/goal-solutions.ts';
import { draw, play, programOf, runText, runWith } from './play.ts';

const two = ['etcd-3', 'etcd-2'];

test('a write commits with two of three members', async () => {
  const { facts, at, caption } = await play(closeUp, { stopped: ['etcd-3'] });
  expect(facts.members.map(({ savedAt }) => savedAt)).toEqual([2200, 2500, undefined]);
  expect(at('Majority').caption).toBe('nginx is on 2 of 3 disks, so it’s stored.');
  expect(at('Majority').text).toContain('2 disks are enough');
  expect(caption).toBe('etcd-3 is down, but 2 of 3 disks are a majority, so etcd answers after 3.2\u00a0ms.');
});

test('no disk gets a check mark until a majority has the Pod, even if the error comes first', async () => {
  const { stops, at } = await play(closeUp, { stopped: two, backAfter: 10 });
  expect(stops).toEqual(['Start', 'Leader', 'Copy', 'Answer', 'Back', 'Majority']);
  expect(stops.filter((stop) => at(stop).html.includes('<g data-tone="good"'))).toEqual(['Majority']);
});

test('the leader, the count of disks and the timer each appear at the stop that explains them', async () => {
  const { at, stops } = await play(closeUp);
  const firstStopWith = (pattern: RegExp) => stops.find((stop) => pattern.test(at(stop).text));
  expect([/, leader/, /needs \d|are enough/, /\d\sms/].map(firstStopWith)).toEqual([
    'Leader',
    'Majority',
    'Answer',
  ]);
  expect(at('Copy').caption).toBe('The leader sends copies, and etcd-2 and etcd-3 save them.');
});

test('a leader without a majority steps down, and is elected again when a member is back', async () => {
  const { at } = await play(closeUp, { stopped: two, backAfter: 10 });
  expect(at('Copy').text).toContain('etcd-1, leader');
  expect(at('Answer').text).not.toContain(', leader');
  expect(at('Majority').text).toContain('etcd-1, leader');
});

test('a default cluster is drawn with one etcd member', async () => {
  expect(draw(closeUp, await runWith('')).facts).toMatchObject({
    members: [{ name: 'etcd-1', savedAt: 3000 }],
    majority: 1,
  });
});

test('a write times out with one of three members', async () => {
  const { facts, caption, text, at } = await play(closeUp, { stopped: two });
  expect(facts.members.map(({ savedAt }) => savedAt !== undefined)).toEqual([true, false, false]);
  expect(caption).toBe('One disk isn’t a majority, so etcd waits 7\u00a0s for another, and then gives up.');
  expect(at('Copy').text).not.toContain('needs 2 disks');
  expect(text).toContain('etcdserver: request timed out needs 2 disks, has 1 7 s');
});

test('the write succeeds if a member returns before the timeout', async () => {
  const { facts, isGoalMet, hint } = await play(closeUp, { stopped: two, backAfter: 3 }, 1);
  expect([facts.answer?.error, isGoalMet, hint]).toEqual([
    undefined,
    false,
    'It was back before etcd gave up.',
  ]);
});

test('the second goal is met no matter which two members stop', async () => {
  expect((await play(closeUp, { stopped: ['etcd-3', 'etcd-1'], backAfter: 10 }, 1)).isGoalMet).toBe(true);
});

test('without an etcd majority or a recent Pod in the namespace, a create blocks on a read and writes nothing', async () => {
  const { facts } = await play(closeUp, (text, places) =>
    withSettings(text, { stopped: two }, places).replace(
      'run nginx --image nginx --dry-run=server',
      'version',
    ),
  );
  expect(facts.isStuckInRead).toBe(true);
  expect(facts.members.map(({ savedAt }) => savedAt)).toEqual([undefined, undefined, undefined]);
});

test('with every member stopped, there’s no leader', async () => {
  const { caption, text, at } = await play(closeUp, { stopped: [...two, 'etcd-1'], backAfter: 3 });
  expect(at('Stuck').caption).toBe('There’s no leader to take nginx.');
  expect(caption).toContain('34\u00a0s');
  expect(text).toContain('deadline exceeded');
});

test('a new leader overwrites what the old one couldn’t commit', async () => {
  const run = await runText(`import { Cluster } from '#engine';
    const cluster = new Cluster({ etcd: { members: 5 } });
    await cluster.kubectl('run web --image nginx');
    await cluster.sleep('2s');
    await cluster.etcd.partition(['etcd-1', 'etcd-2']);
    await cluster.kubectl('run nginx --image nginx');
    await cluster.etcd.heal();
    await cluster.sleep('3s');`);
  const { members } = draw(closeUp, run).facts;
  expect(members.map(({ hasLostIt }) => hasLostIt)).toEqual([true, true, false, false, false]);
  expect(members.map(({ isCutOff }) => isCutOff)).toEqual([false, false, true, true, true]);
});

test('if the reader renames the Pod, the picture follows it instead of the earlier dry run', async () => {
  const { facts } = await play(closeUp, (card) => card.replace("('run nginx", "('run web"));
  expect(facts.pod).toBe('web');
});

test('the picture shows a new leader if the old one stops after the write', async () => {
  const { at, text, caption } = await play(
    closeUp,
    codeSolution({}, ['await answer);', "await answer);\nawait cluster.stop('etcd-1');"]),
  );
  expect(at('Answer').text).toContain('etcd-1, leader');
  expect(at('Answer').caption).toContain('at least 2 of 3 disks');
  expect(text).toContain('etcd-1, down etcd-2, leader');
  expect(caption).toBe('nginx is stored. Then etcd-1 stops, and etcd-2 becomes the leader.');
});

test('the cross on the link to a stopped etcd-1 is clear of the API server’s wire', async () => {
  const { html } = await play(closeUp, { stopped: ['etcd-1'] });
  const numbersIn = (pattern: RegExp): number[] => pattern.exec(html)?.slice(1).map(Number) ?? [];
  const [fromX = 0, fromY = 0, toX = 0, toY = 0] = numbersIn(
    /d="M(\S+) (\S+)L(\S+) (\S+)" stroke-dasharray="2 6"/,
  );
  const [x = 0, y = 0] = numbersIn(
    /translate\((\S+) (\S+)\)"><g transform="translate\(0 0\)"><g data-tone="bad"/,
  );
  const wireY = fromY + ((toY - fromY) * (x - fromX)) / (toX - fromX);
  expect(y - wireY).toBeGreaterThan(24);
});

/** Runs the step's program with `before` above the command, and `during` while kubectl waits. */
const around = (before: string, during: string) =>
  play(
    closeUp,
    codeSolution({}, ['const answer', `${before}\nconst answer`], ['// kubectl is waiting', `${during}\n//`]),
  );
const stopTwo = "await cluster.stop('etcd-2'); await cluster.stop('etcd-3');";
const restart = (delay: string): string => `await cluster.sleep('${delay}'); await cluster.start('etcd-2');`;

test.each([
  [stopTwo, restart('2s')],
  [stopTwo, `${restart('5s')} await cluster.start('etcd-3');`],
  ['', stopTwo + restart('3s')],
])('kubectl hangs and then succeeds with “%s” before it, and “%s” while it waits', async (before, during) => {
  expect((await around(before, during)).isGoalMet).toBe(true);
});

test.each([
  [stopTwo, '', /never got a majority/],
  [stopTwo, restart('9s'), /too late/],
  ["await cluster.stop('etcd-2');", restart('3s'), /no wait/],
])('“%s” and then “%s” miss the first goal, and get a hint', async (before, during, hint) => {
  expect(await around(before, during)).toMatchObject({ isGoalMet: false, hint: expect.stringMatching(hint) });
});

test('restarting etcd-2 doesn’t count as the setting that restarts etcd-3', () => {
  const program = withSettings(programOf(closeUp), { backAfter: 3 }, closeUp.settings);
  const delayIn = (text: string) => readSettings(text, closeUp.settings)['backAfter'];
  expect([delayIn(program), delayIn(program.replace("start('etcd-3')", "start('etcd-2')"))]).toEqual([3, 0]);
});

test('the timer shows kubectl’s short wait, although a member catches up seconds later', async () => {
  const { caption, text } = await around("await cluster.stop('etcd-2');", restart('3s'));
  expect(caption).toMatch(/etcd-2 is back.* kubectl didn’t wait for that\.$/);
  expect(text).toMatch(/are enough [\d.]+\s(?:ms|µs)/);
});

test('without a majority, that stop is crossed out, and stays before the answer', async () => {
  const { facts, caption } = await play(closeUp, { stopped: two });
  expect(closeUp.stops(facts).slice(-2)).toMatchObject([
    { name: 'Majority', isMissed: true },
    { name: 'Answer' },
  ]);
  expect(caption).toContain('gives up');
});

test('the hint says how long a short outage made kubectl wait', async () => {
  expect((await play(closeUp, { stopped: two, backAfter: 1 })).hint).toMatch(
    /majority back after only \d+.ms\./,
  );
  expect((await play(closeUp, { stopped: ['etcd-3'] })).hint).toContain('there was no wait');
});
