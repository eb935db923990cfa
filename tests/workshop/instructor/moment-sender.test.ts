import { expect, test } from 'vitest';
import { MomentSender } from '../../../src/workshop/instructor/moment-sender.ts';

function sender() {
  const requests: { kind: string; answer(isOk: boolean): Promise<void> }[] = [];
  const moments = new MomentSender(({ kind }) => {
    const response = new Promise<Response | undefined>((resolve) => {
      const answer = async (isOk: boolean): Promise<void> => {
        resolve(isOk ? new Response() : undefined);
        await response;
      };
      requests.push({ kind, answer });
    });
    return response;
  });
  return { moments, requests, kinds: () => requests.map(({ kind }) => kind) };
}

test('quick Nexts are sent one at a time, and a lost one is sent again', async () => {
  const { moments, requests, kinds } = sender();
  for (const kind of ['story', 'finale', 'end'] as const) moments.send({ kind });
  await requests[0]?.answer(true);
  await requests[1]?.answer(false);
  moments.retry();
  await requests[2]?.answer(true);
  moments.retry();
  expect(kinds()).toEqual(['story', 'end', 'end']);
});

test('a page that opens on the first slide leaves the room where it is', async () => {
  const { moments, requests, kinds } = sender();
  moments.send({ kind: 'pause' });
  moments.send({ kind: 'story' });
  await requests[0]?.answer(true);
  moments.send({ kind: 'pause' });
  expect(kinds()).toEqual(['story', 'pause']);
});
