import { expect, test } from 'vitest';
import { closeUp } from '../../../../src/browser/pictures/close-ups/steps/created.tsx';
import { draw, play, runWith } from './play.ts';

test('kubectl prints “created” about a second before nginx starts', async () => {
  expect(draw(closeUp, await runWith('')).facts).toMatchObject({
    done: { at: 96_600, words: 'pod/nginx created' },
    stored: { at: 74_250, phase: 'Pending' },
    bound: { at: 80_200, node: 'node-1' },
    reported: { phase: 'Running' },
    startedAt: 1_056_017,
  });
});

test.each([
  [
    { image: 'ngnix' },
    'Status',
    'kubectl only created a record. Now the kubelet writes ErrImagePull into it.',
  ],
  [{ nodeName: 'node-9' }, 'Kubelet', 'There’s no node called node-9, so no kubelet gets a copy.'],
  [{ nodeName: 'node-1' }, 'Scheduler', 'The scheduler has nothing to do.'],
  [
    { stopped: ['kube-scheduler'] },
    'Kubelet',
    'Without a node, no kubelet gets a copy. There’s only the record.',
  ],
  [{ stopped: ['kubelet/node-1'] }, 'Kubelet', 'The kubelet is stopped, so there’s only the record.'],
])(
  'with %j, kubectl still prints “created”, and the caption says what follows',
  async (settings, stop, caption) => {
    const { at, text, isGoalMet } = await play(closeUp, settings, 1);
    expect(at(stop).caption).toBe(caption);
    expect(text).toContain('pod/nginx created');
    expect(isGoalMet).toBe(false);
  },
);

test('a dry run stores nothing', async () => {
  const { at } = await play(closeUp, (text) => text.replace('-f pod.yaml', '$& --dry-run=server'));
  expect(at('Record').caption).toBe('A dry run doesn’t store anything.');
});

test('each stop shows the stored Pod as it was at that moment', async () => {
  const { at } = await play(closeUp);
  expect(at('Answer').text).toContain('image: nginx no node phase: Pending');
  expect(at('Kubelet').text).toContain('image: nginx node-1 phase: Pending');
  expect(at('Status').text).toContain('image: nginx node-1 phase: Running Ready: True');
});

test('a failed pull gets a row of its own, and the phase stays Pending', async () => {
  expect((await play(closeUp, { image: 'ngnix' })).text).toContain(
    'image: ngnix node-1 phase: Pending ErrImagePull',
  );
});

test('stopping only the scheduler gets a hint for the second goal', async () => {
  expect((await play(closeUp, { stopped: ['kube-scheduler'] }, 1)).hint).toBe(
    'What would the scheduler have written?',
  );
});

test('a Pod that’s deleted later is shown running, and then disappears', async () => {
  const { at } = await play(closeUp, (card) =>
    card.replace(/.*wait pod.*/, "$& await cluster.kubectl('delete pod nginx');"),
  );
  expect(at('Status').text).toContain('nginx node-1 phase: Running');
  expect(at('Deleted').text).not.toContain('nginx node-1');
});

test('no caption dates the record without a node, and the last one says when a script can go ahead', async () => {
  const { at, caption } = await play(closeUp);
  expect(at('Answer').caption).toBe('kubectl is done as soon as the Pod is stored.');
  expect(caption).toBe('The kubelet reports that nginx is Ready. Now a script can go ahead.');
});

test('the picture shows 201 Created with the answer, and each watcher from its own stop', async () => {
  const { at } = await play(closeUp);
  expect(at('Record').text).not.toContain('201');
  expect(at('Answer').text).toContain('201 Created');
  expect(at('Answer').text).not.toMatch(/scheduler|kubelet/);
  expect(at('Scheduler').text).not.toContain('kubelet');
});
