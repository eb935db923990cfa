import { expect, test } from 'vitest';
import { MomentSender } from '../../../src/workshop/instructor/moment-sender.ts';

function sender() {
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

test('quick Nexts are sent one at a time, and a lost one is sent again', async () => {
  const { moments, requests, kinds } = sender();
  for (const kind of ['story', 'finale', 'end'] as const)
    moments.send({ moment: { kind }, browserId: 'a', movedAt: 1 });
  await requests[0]?.answer(true);
  await requests[1]?.answer(false);
  void moments.retry();
  await requests[2]?.answer(true);
  void moments.retry();
  expect(kinds()).toEqual(['story', 'end', 'end']);
});

test('only a change of slide is sent as a move, and opening the page or an edit isn’t', async () => {
  const { moments, requests } = sender();
  for (const movedAt of [1, 2, 2]) {
    moments.send({ moment: { kind: 'story' }, browserId: 'a', movedAt });
    await requests.at(-1)?.answer(true);
  }
  expect(requests.map(({ isMove }) => isMove)).toEqual([false, true, false]);
});
