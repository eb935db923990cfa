import { expect, test } from 'vitest';
import { MomentSender } from '../../../src/workshop/instructor/moment-sender.ts';

function createSender() {
  const requests: { kind: string; isMove: boolean; answer(isOk: boolean): Promise<void> }[] = [];
  const moments = new MomentSender(({ kind, source: { isMove } }) => {
    const response = new Promise<Response | undefined>((resolve) => {
      const answer = async (isOk: boolean): Promise<void> => {
        resolve(isOk ? new Response() : undefined);
        await response;
      };
      requests.push({ kind, isMove, answer });
    });
    return response;
  });
  return { moments, requests, kinds: () => requests.map(({ kind }) => kind) };
}

test('MomentSender sends only the first and last of several quick slide changes, and retries a failure', async () => {
  const { moments, requests, kinds } = createSender();
  for (const kind of ['story', 'finale', 'end'] as const)
    moments.send({ moment: { kind }, browserId: 'a', movedAt: 1 });
  await requests[0]?.answer(true);
  await requests[1]?.answer(false);
  void moments.retry();
  await requests[2]?.answer(true);
  void moments.retry();
  expect(kinds()).toEqual(['story', 'end', 'end']);
});

test('`isMove` is set for a change of slide, but not for opening the page or for an edit', async () => {
  const { moments, requests } = createSender();
  for (const movedAt of [1, 2, 2]) {
    moments.send({ moment: { kind: 'story' }, browserId: 'a', movedAt });
    await requests.at(-1)?.answer(true);
  }
  expect(requests.map(({ isMove }) => isMove)).toEqual([false, true, false]);
});
