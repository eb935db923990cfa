// @module-tag slow
/** Tests `Attendance`, a participant's connection to the class, against a real server that can go down. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { Attendance } from '../../../src/workshop/client/attendance.ts';
import { readSeatStream } from '../../../src/workshop/client/seat-stream.ts';
import { newFolder, startClass } from '../server/started-class.ts';

const network = vi.hoisted(() => ({
  ask: undefined as
    | ((method: string, path: string, token: string, body: object) => Promise<Response>)
    | undefined,
}));

vi.mock('../../../src/workshop/client/class-api.ts', async (original) => {
  const sendClassRequest = async (method: string, path: string, token: string, body: object) =>
    network.ask?.(method, path, token, body).catch(() => undefined);
  return {
    ...(await original<object>()),
    sendClassRequest,
    openStream: (token: string) => sendClassRequest('POST', 'stream', token, {}),
  };
});

const open = { kind: 'question', id: 'typo', isOpen: true };
const until = (isTrue: () => unknown) => vi.waitUntil(isTrue, 30_000);

async function attend(folder = newFolder()) {
  const server = await startClass(folder);
  const onRemoved = vi.fn();
  const attendance = new Attendance(await server.enter('Ada'), onRemoved);
  const stop = new AbortController();
  onTestFinished(() => stop.abort());
  network.ask = server.ask;
  await server.ask('PUT', 'moment', server.key, open);
  void attendance.listen(stop.signal);
  await until(() => attendance.seat.value);
  return { ...server, attendance, onRemoved };
}

test('the last of several quick votes counts', async () => {
  const { attendance, get } = await attend();
  await Promise.all([0, 1, 2].map((choice) => attendance.vote('typo', choice)));
  expect((await get('room')).votes).toEqual([0, 0, 1]);
  expect(attendance.pendingVote.value).toBeUndefined();
  await until(() => attendance.seat.value?.vote === 2);
});

test('a vote stays pending while the server is down, and is delivered when it’s back', async () => {
  const folder = newFolder();
  const { attendance, stop } = await attend(folder);
  await stop();
  const voting = attendance.vote('typo', 1);
  await until(() => attendance.isDisconnected.value && attendance.pendingVote.value?.error);
  expect(attendance.seat.value).toMatchObject({ moment: open });
  expect(attendance.seat.value?.vote).toBeUndefined();
  const { ask, get, key } = await startClass(folder);
  await ask('PUT', 'moment', key, open);
  network.ask = ask;
  await voting;
  await until(() => !attendance.isDisconnected.value && attendance.seat.value?.vote === 1);
  expect((await get('room')).votes).toEqual([0, 1, 0]);
});

test('a vote on a closed question is dropped, and deleting all participants calls onRemoved', async () => {
  const { attendance, ask, key, onRemoved } = await attend();
  await ask('PUT', 'moment', key, { ...open, isOpen: false });
  await attendance.vote('typo', 1);
  expect([attendance.pendingVote.value, attendance.seat.value?.vote]).toEqual([undefined, undefined]);
  await ask('DELETE', 'participants');
  await until(() => onRemoved.mock.calls.length === 1);
});

test('the event stream is parsed even if a chunk ends inside a multi-byte character', async () => {
  const seat = { moment: { kind: 'story' }, link: { title: 'It’s nginx', path: '' } };
  const bytes = new TextEncoder().encode(`data: ${JSON.stringify(seat)}\n\n:\n\n`);
  const body = new ReadableStream({
    start(controller) {
      for (const byte of bytes) controller.enqueue(Uint8Array.of(byte));
      controller.close();
    },
  });
  const events = [];
  for await (const event of readSeatStream(new Response(body))) events.push(event);
  expect(events).toEqual([seat, undefined]);
});
