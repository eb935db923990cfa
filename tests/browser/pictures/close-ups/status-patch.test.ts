import { expect, test } from 'vitest';
import { closeUp } from '../../../../src/browser/pictures/close-ups/steps/status-patch.tsx';
import { draw, play, programOf, runText } from './play.ts';

test('a plain nginx Pod goes through five versions, from Pending to Running', async () => {
  const { facts, stops, at } = await play(closeUp);
  expect(facts.versions.map(({ at, author, ready, status }) => `${at} ${author} ${ready} ${status}`)).toEqual(
    [
      '76 created 0/1 Pending',
      '82 scheduler 0/1 Pending',
      '95 kubelet 0/1 ContainerCreating',
      '661 kubelet 0/1 ContainerCreating',
      '1087 kubelet 1/1 Running',
    ],
  );
  expect(facts.versions[3]?.changed).toEqual(['PodReadyToStartContainers']);
  expect(stops).toEqual(['Start', 'Ready', 'kubectl', 'Requests', 'Recap 1', 'Recap 2', 'Recap 3']);
  expect(at('Start').text).toMatch(/0\/1 ContainerCreating status in etcd Ready: False/);
  expect(at('Ready').text).toMatch(/get pods not run again yet .* Ready: True/);
  expect(at('kubectl').text).toMatch(/1\/1 Running .* podIP: 10.244.1.2/);
  expect(at('Requests').caption).toBe(
    'The kubelet wrote the status, and kubectl read it. nginx is Ready, and it answers.',
  );
});

test('the default run’s picture ends with the Pod’s five versions and their authors', async () => {
  const { stops, text, at } = await play(closeUp);
  expect(stops.slice(-4)).toEqual(['Requests', 'Recap 1', 'Recap 2', 'Recap 3']);
  expect(at('Recap 2').text).not.toContain('Creating');
  expect(text).toMatch(
    /you create .* 1 image nginx watch scheduler bind .* 2 on node-1 watch kubelet patch ×3 .* 3 Container Creating .* 4 sandbox ready .* 5 1\/1 Running API server/,
  );
});

test('without a probe, a slow start loses requests', async () => {
  expect((await play(closeUp, { startSeconds: 3 })).caption).toBe(
    'Without a probe, Ready only means running. 3 requests failed.',
  );
});

test('a readiness probe every ten seconds makes the Pod Ready too late for the second goal', async () => {
  const { facts, caption, isGoalMet, at } = await play(closeUp, { startSeconds: 3, probeSeconds: 10 }, 1);
  expect(at('Fail').text).toMatch(/0\/1 Running .* Ready: False/);
  expect(((facts.readyAt ?? 0) / 1000).toFixed(1)).toBe('11.6');
  expect(caption).toBe('Ready comes late: nginx had already answered 6 requests.');
  expect(isGoalMet).toBe(false);
});

test('a 404 from nginx counts as an answered request', async () => {
  const { facts } = draw(closeUp, await runText(programOf(closeUp).replace('/proxy/', '/proxy/menu')));
  expect(facts.answers.map(({ works }) => works)).toEqual([true]);
});

test('the Pod’s status timeline is the same for kubectl apply and kubectl run', async () => {
  const applied = await play(closeUp);
  const ran = await play(closeUp, (text) => text.replace('apply -f pod.yaml', 'run nginx --image nginx'));
  expect(applied.text).toContain('at 6 ms');
  expect(applied.text.match(/\d+ ms/g)).toEqual(ran.text.match(/\d+ ms/g));
});

test.each([
  ['still gets to answer', { startSeconds: 8 }],
  ['reports 0/1', { startSeconds: 60, probeSeconds: 10 }],
  ['doesn’t keep running', (text: string) => text.replace('image: nginx', 'image: busybox')],
])('a near miss of the third goal gets the hint “%s”', async (hint, change) => {
  expect((await play(closeUp, change, 2)).hint).toContain(hint);
});

const withCommand = (command: string) => (program: string) =>
  program.replace('image: nginx', `image: nginx\n      command: ${command}`);

test('if the API server refuses the Pod, the picture names the refusal, and not a later failure', async () => {
  const { scene } = await play(closeUp, withCommand('[sleep, 3600]'));
  expect(scene.stopped).toContain('cannot unmarshal number');
});

test('a process that never answers is named after its program', async () => {
  expect((await play(closeUp, withCommand('[sleep, 1h]'))).text).toContain('sleep silent');
});
