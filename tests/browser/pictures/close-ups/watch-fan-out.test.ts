import { expect, test } from 'vitest';
import type { Settings } from '../../../../src/browser/pictures/close-ups/settings.ts';
import { closeUp } from '../../../../src/browser/pictures/close-ups/steps/watch-fan-out.tsx';
import { codeSolution } from '../../../../src/generator/content/workshop/goal-solutions.ts';
import { play } from './play.ts';

/**
 * Returns each watcher's events as initials, such as "-AM(D)": nothing, ADDED, MODIFIED, DELETED. Parentheses
 * mean that the watch was closed at the time.
 */
const receivedEvents = async (settings: Settings): Promise<string[]> =>
  (await play(closeUp, settings)).facts.watchers.map(({ deliveries }) =>
    deliveries.map(({ type = '-', wasAway }) => (wasAway ? `(${type[0]})` : type[0])).join(''),
  );

test('the scheduler, two kubelets and the reader each get the events that match their selector', async () => {
  expect(await receivedEvents({})).toEqual(['AMMMM', '-AMMM', '-----', 'AMMMM']);
});

test.each([
  ['spec.nodeName=', {}, 'AD---'],
  ['', { breaks: true, reconnects: 'restart' }, 'AMM(-)(A)'],
  ['status.phase=Pending', { breaks: true, reconnects: 'restart' }, 'AMM(-)(-)'],
  ['status.phase=Pending', { breaks: true, reconnects: 'resume' }, 'AMM(M)(D)'],
])('a watch for %j with %j gets the expected events', async (fieldSelector, connection, messages) => {
  expect((await receivedEvents({ fieldSelector, ...connection })).at(-1)).toBe(messages);
});

test('a kubelet gets its first event for the Pod when it’s bound', async () => {
  const { stops, at } = await play(closeUp);
  expect(stops).toEqual(['Open', 'Stored', 'Bound', 'Status', 'Running']);
  expect(at('Stored').text).toContain('no node Pending');
  expect(at('Stored').text).not.toContain('version');
  expect(at('Bound').caption).toBe('With a node, nginx is ADDED for one kubelet.');
});

test.each([
  ['spec.nodeName=', { breaks: true, reconnects: 'resume' }, 'nginx left that filter before the break.'],
  ['status.phase=Pending', { breaks: true, reconnects: 'restart' }, 'A new watch skips what you missed.'],
  ['', { breaks: true, reconnects: 'resume' }, 'Which filter will nginx stop matching?'],
])('a watch for %j with %j gets a hint for the second goal', async (fieldSelector, connection, hint) => {
  expect((await play(closeUp, { fieldSelector, ...connection }, 1)).hint).toBe(hint);
});

test('the picture lists each watcher’s event types as they arrive', async () => {
  const { text, at } = await play(closeUp, { fieldSelector: 'spec.nodeName=' });
  expect(at('Stored').text).not.toMatch(/MODIFIED/);
  expect(text).toContain('unfinished Pods scheduler ADDED MODIFIED×4');
  expect(text).toContain('no node you ADDED DELETED');
});

test.each(['delete pod nginx', 'delete pod nginx --force'])(
  'after %s, the reader’s watch gets DELETED',
  async (command) => {
    const { facts, caption, isGoalMet } = await play(
      closeUp,
      codeSolution({}, ['display(watch);', `await cluster.kubectl('${command}');`]),
    );
    expect(caption).toBe('nginx is gone. Your watch gets DELETED.');
    expect(facts.watchers.map(({ role }) => role)).toEqual(['scheduler', 'kubelet', 'kubelet', 'reader']);
    expect(isGoalMet).toBe(false);
  },
);

test('kubectl’s own watch isn’t drawn as the reader’s', async () => {
  const wait = "await cluster.kubectl('wait pod/nginx --for condition=Ready');";
  const { facts } = await play(closeUp, codeSolution({}, [/await cluster.until.*/, wait]));
  expect(facts.watchers.flatMap(({ selector }) => selector ?? [])).toEqual(['']);
});

test.each([
  ['resume', 'Your watch is back, and gets the 2 changes to nginx since version 28.'],
  ['restart', 'Your watch is back, and gets ADDED.'],
])(
  'the caption says which events a watch gets after it reconnects with “%s”',
  async (reconnects, caption) => {
    expect((await play(closeUp, { breaks: true, reconnects })).caption).toBe(caption);
  },
);

test('the picture marks the events that arrived late after a reconnect', async () => {
  const { text } = await play(closeUp, { breaks: true, reconnects: 'resume' });
  expect(text).toContain('broke after version 28 you ADDED MODIFIED×2 +2 late');
  expect(text, 'the version that the step quotes').toContain('version 34');
  expect(text.match(/ADDED/g), 'the other watches have no cards').toHaveLength(1);
  expect((await play(closeUp)).text).not.toContain('late');
});

test('the last caption names the version that a broken watch would resume from', async () => {
  const { caption, facts } = await play(closeUp);
  expect(caption).toBe(
    `nginx is Running. After a break, the scheduler could resume from version ${facts.writes.at(-1)?.resourceVersion}.`,
  );
});
