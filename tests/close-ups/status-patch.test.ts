import { expect, test } from 'vitest';
import { closeUp } from '../../src/browser/pictures/close-ups/steps/status-patch.tsx';
import { closeUp as version1 } from '../../src/browser/pictures/close-ups/version-1/status-patch.tsx';
import { draw, play, programOf, runText } from './play.ts';

test('a plain nginx', async () => {
  const { facts, caption, stops, at } = await play(version1);
  expect(facts.versions.map(({ at, author, ready, status }) => `${at} ${author} ${ready} ${status}`)).toEqual(
    [
      '74 created 0/1 Pending',
      '80 scheduler 0/1 Pending',
      '93 kubelet 0/1 ContainerCreating',
      '659 kubelet 0/1 ContainerCreating',
      '1085 kubelet 1/1 Running',
    ],
  );
  expect(facts.versions[3]?.changed).toEqual(['PodReadyToStartContainers']);
  expect(stops).toEqual(['Stored', 'Patches', 'Start', 'Ready', 'Requests']);
  expect(at('Start').text).toMatch(/0\/1 ContainerCreating .* Ready False/);
  expect(at('Ready').text).toMatch(/1\/1 Running .* Ready True/);
  expect(caption).toBe('It works, but the kubelet never checked.');
});

test('without a probe, a slow start loses requests', async () => {
  expect((await play(closeUp)).caption).toBe(
    'Not at first: without a probe, Ready only means running. 3 requests failed.',
  );
});

test('a probe every ten seconds loses none, but is too late for the second goal', async () => {
  const { facts, caption, isGoalMet, at } = await play(closeUp, { probe: true }, 1);
  expect(at('Fail').text).toMatch(/0\/1 Running .* Ready False/);
  expect(((facts.readyAt ?? 0) / 1000).toFixed(1)).toBe('11.6');
  expect(caption).toBe('Yes, but Ready comes late: nginx could have answered 7 more requests.');
  expect(isGoalMet).toBe(false);
});

test('a 404 from nginx is an answer', async () => {
  const { facts } = draw(closeUp, await runText(programOf(closeUp).replace('/proxy/', '/proxy/menu')));
  expect(facts.answers.map(({ works }) => works)).toEqual([false, true]);
});
