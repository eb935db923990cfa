/**
 * Load-tests the workshop's server with 100 participants from one IP address, simulated by HTTP clients. The
 * instructor presses Next five times in a second and asks a question, and everyone votes at once. The server
 * runs in a separate process.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Catalog } from '../../src/workshop/agenda/catalog.ts';
import { readSeatStream } from '../../src/workshop/client/seat-stream.ts';
import type { Room, RoomMoment, Seat } from '../../src/workshop/protocol/room.ts';
import type { Bench, Measures } from './bench.ts';

const PARTICIPANTS = 100;
const NEXTS = 5;
const NEXT_MS = 200;
/** The timeout for an update. One that never arrives counts as taking this long. */
const WAIT_MS_MAX = 20_000;

const SERVER = `
  import { filesIn } from './src/cli/site/book-files.ts';
  import { runWorkshop } from './src/workshop/pack/workshop.ts';
  const folder = process.argv[1];
  await runWorkshop({ port: 0, host: '127.0.0.1', class: true, book: filesIn(folder), folder });`;

export const bench: Bench = {
  name: 'room',
  async run({ site }) {
    const { url } = await site();
    const folder = mkdtempSync(join(tmpdir(), 'one-pod-room-'));
    mkdirSync(join(folder, 'class'));
    for (const file of ['class/contents.json', 'class/catalog.json'])
      writeFileSync(join(folder, file), await (await fetch(url + file)).text());
    const server = spawn(process.execPath, ['--input-type=module', '-e', SERVER, folder]);
    const exited = once(server, 'exit');
    try {
      let stdout = '';
      let match: RegExpExecArray | null = null;
      while (!match) {
        stdout += await once(server.stdout, 'data');
        match = /(http\S+)#key=([\w-]+)\n/.exec(stdout);
      }
      return await measureRoom(match[1] ?? '', match[2] ?? '');
    } finally {
      server.kill();
      await exited;
      rmSync(folder, { recursive: true });
    }
  },
};

/** Runs the load test. `classView` is the URL of the instructor's page, without the key. */
async function measureRoom(classView: string, key: string): Promise<Measures> {
  const { steps, questions }: Catalog = await (await fetch(`${classView}catalog.json`)).json();
  const stop = new AbortController();
  const counts = { requests: 0, refused: 0 };
  const send = async (method: string, path: string, token: string, body?: object): Promise<Response> => {
    const response = await fetch(`${classView}api/${path}`, {
      method,
      headers: { 'content-type': 'application/json', authorization: `Bearer ${token}` },
      body: body ? JSON.stringify(body) : null,
    });
    counts.requests++;
    if (!response.ok) counts.refused++;
    return response;
  };
  const poll = async (everyMs: number, request: () => Promise<Response>): Promise<void> => {
    for (; !stop.signal.aborted; await sleep(everyMs)) await (await request()).arrayBuffer();
  };

  /** Each participant's updates from the server (their `Seat` state), with arrival times. */
  const arrivals: { seat: Seat; at: number }[][] = [];
  const enter = async (): Promise<string> => {
    await (await send('GET', 'lesson', '')).arrayBuffer();
    const { token }: { token: string } = await (await send('POST', 'join', '', { name: '' })).json();
    await send('PUT', 'solved', token, { cells: [] });
    const seats = readSeatStream(await send('POST', 'stream', token, {}));
    const updates: (typeof arrivals)[number] = [];
    arrivals.push(updates);
    const listen = async (): Promise<void> => {
      for await (const seat of seats) if (seat) updates.push({ seat, at: performance.now() });
    };
    listen().catch(() => {}); // The stream breaks when the server stops.
    return token;
  };
  /** Waits until every participant has a matching update, and returns the longest delay in ms. */
  const slowest = async (since: number, isAwaited: (seat: Seat) => boolean): Promise<number> => {
    const delays = (): number[] =>
      arrivals.map(
        (updates) => (updates.find(({ seat }) => isAwaited(seat))?.at ?? since + WAIT_MS_MAX) - since,
      );
    while (Math.max(...delays()) > performance.now() - since) await sleep(50);
    return Math.round(Math.max(...delays()));
  };
  const move = async (moment: RoomMoment): Promise<number> => {
    const since = performance.now();
    await send('PUT', 'moment', key, moment);
    return slowest(since, (seat) => JSON.stringify(seat.moment) === JSON.stringify(moment));
  };

  const tokens = await Promise.all(Array.from({ length: PARTICIPANTS }, enter));
  const instructorPaths = ['room', 'participants', 'plan', 'submissions', 'ranking'];
  const polls = [
    ...[...instructorPaths, ...instructorPaths].map((path) => poll(1_000, () => send('GET', path, key))),
    ...tokens.map((token) => poll(5_000, () => send('GET', 'lesson', token))),
    // A page sends this at most every two seconds.
    ...tokens.map((token) => poll(2_000, () => send('PUT', 'activity', token, {}))),
  ];
  const nexts = await Promise.all(
    steps
      .slice(0, NEXTS)
      .map(({ id }, index) => sleep(index * NEXT_MS).then(() => move({ kind: 'step', id }))),
  );
  const question = questions[0]?.id ?? '';
  const questionMs = await move({ kind: 'question', id: question, isOpen: true });
  const votedAt = performance.now();
  await Promise.all(
    tokens.map((token, index) => send('PUT', 'vote', token, { question, choice: index % 2 })),
  );
  const votesMs = await slowest(votedAt, ({ vote }) => vote !== undefined);
  const { votes }: Room = await (await send('GET', 'room', key)).json();
  stop.abort();
  await Promise.all(polls);
  return {
    participants: PARTICIPANTS,
    slowestNextMs: Math.max(...nexts),
    questionMs,
    allVotesConfirmedMs: votesMs,
    votes: votes.reduce((sum, count) => sum + count, 0),
    ...counts,
  };
}
