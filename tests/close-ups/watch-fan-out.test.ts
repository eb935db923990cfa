import { expect, test } from 'vitest';
import type { Settings } from '../../src/browser/pictures/close-ups/settings.ts';
import { closeUp } from '../../src/browser/pictures/close-ups/steps/watch-fan-out.tsx';
import { play } from './play.ts';

/** For each watcher, the first letter of each message. It's in brackets if the watch was closed at the time. */
const heard = async (settings: Settings): Promise<string[]> =>
  (await play(closeUp, settings)).facts.watchers.map(({ deliveries }) =>
    deliveries.map(({ type = '-', wasAway }) => (wasAway ? `(${type[0]})` : type[0])).join(''),
  );

test('the scheduler, two kubelets and the reader each hear what matches', async () => {
  expect(await heard({})).toEqual(['AMMMM', '-AMMM', '-----', 'AMMMM']);
});

test.each([
  ['spec.nodeName=', {}, 'AD---'],
  ['', { breaks: true }, 'AMM(-)(A)'],
  ['status.phase=Pending', { breaks: true }, 'AMM(-)(-)'],
  ['status.phase=Pending', { breaks: true, resumes: true }, 'AMM(M)(D)'],
])('a watch for %j with %j', async (fieldSelector, connection, messages) => {
  expect((await heard({ fieldSelector, ...connection })).at(-1)).toBe(messages);
});

test('a kubelet first hears about the Pod when it’s bound', async () => {
  const { stops, at } = await play(closeUp);
  expect(stops).toEqual(['Open', 'Stored', 'Bound', 'Status', 'Running']);
  expect(at('Stored').text).toContain('no node Pending');
  expect(at('Bound').caption).toBe('With a node, nginx is ADDED for one kubelet.');
});

test.each([
  ['spec.nodeName=', { breaks: true, resumes: true }, 'nginx left that filter before the break.'],
  ['status.phase=Pending', { breaks: true }, 'A new watch skips what you missed.'],
  ['', { breaks: true, resumes: true }, 'Which filter will nginx stop matching?'],
])('a watch for %j with %j is a near miss', async (fieldSelector, connection, hint) => {
  expect((await play(closeUp, { fieldSelector, ...connection }, 1)).hint).toBe(hint);
});

test('the messages are spelled out as they arrive', async () => {
  const { text, at } = await play(closeUp, { fieldSelector: 'spec.nodeName=' });
  expect(at('Stored').text).not.toMatch(/MODIFIED/);
  expect(text).toContain('not finished scheduler ADDED MODIFIED×4');
  expect(text).toContain('no node you ADDED DELETED');
});
