// @module-tag slow
/**
 * Tests the class server's live state (the room): the current agenda row, votes, each participant's activity
 * and contest place, and who may see them.
 */
import { copyFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { readSeatStream } from '../../../src/workshop/client/seat-stream.ts';
import type { Participant } from '../../../src/workshop/protocol/participant.ts';
import type { Room, RoomMoment, Seat } from '../../../src/workshop/protocol/room.ts';
import { readExampleMystery, smallBook } from './small-book.ts';
import { newFolder, spawnClass, startClass } from './started-class.ts';

const QUESTION = 'questions/1-client/typo';
const [WRONG, RIGHT] = [0, 1];
const open: RoomMoment = { kind: 'question', id: 'typo', isOpen: true };
const closed: RoomMoment = { ...open, isOpen: false };
const custom = { title: 'Tea or coffee?', code: 'cups: 1', choices: ['Tea', 'Coffee'] };
const customVote = { kind: 'question', id: 'custom/drink', isOpen: true } as const;
const robot: RoomMoment = { kind: 'task', id: 'client/robot' };

async function startRoom(folder = newFolder()) {
  const started = await startClass(folder);
  const { ask, get, key } = started;
  const statusOf = async (...request: Parameters<typeof ask>) => (await ask(...request)).status;
  const room = (): Promise<Room> => get('room');
  return {
    ...started,
    statusOf,
    room,
    move: (moment: object) => statusOf('PUT', 'moment', key, moment),
    vote: (token: string, choice: unknown) => statusOf('PUT', 'vote', token, { question: 'typo', choice }),
    activities: async () => (await room()).people.map(({ activity }) => activity),
    /**
     * Opens a participant's event stream. Returns a function that waits for the next update (a `Seat`), or
     * gives undefined once the stream has ended.
     */
    async follow(token: string): Promise<() => Promise<Seat | undefined>> {
      const seats = readSeatStream(await ask('POST', 'stream', token, {}));
      return async () => {
        for (;;) {
          const { done, value } = await seats.next();
          if (done || value) return value;
        }
      };
    },
  };
}

/** Stops the server's clocks. Returns a function that moves them by some seconds. */
function stopClock(): (seconds: number) => void {
  let now = Math.ceil(performance.now());
  const origin = Date.now() - now;
  vi.spyOn(performance, 'now').mockImplementation(() => now);
  vi.spyOn(Date, 'now').mockImplementation(() => origin + now);
  onTestFinished(() => void vi.restoreAllMocks());
  return (seconds) => void (now += seconds * 1_000);
}

describe('the current agenda row', () => {
  test('is sent to each stream once, with its link, and without unknown fields', async () => {
    const { enter, follow, move, get } = await startRoom();
    const next = await follow(await enter('Ada'));
    expect(await next()).toEqual({ moment: { kind: 'pause' } });
    for (const sent of [robot, { ...robot, notes: 'Watch Sam.' }]) expect(await move(sent)).toBe(204);
    expect(await get('moment', '')).toEqual(robot);
    await move({ kind: 'step', id: 'kubectl' });
    expect([await next(), await next()]).toEqual([
      {
        moment: robot,
        link: { title: 'A robot', path: 'step/', key: 'client/robot.ts', cell: 'client/robot.ts' },
      },
      { moment: { kind: 'step', id: 'kubectl' }, link: { title: 'kubectl', path: 'step/' } },
    ]);
  });

  test('includes only the revealed hints, for both a task and the contest’s finale', async () => {
    const { enter, follow, move } = await startRoom();
    const next = await follow(await enter('Ada'));
    await next();
    for (const moment of [robot, { kind: 'finale' }]) {
      await move({ ...moment, hintsShown: 1 });
      expect((await next())?.hints).toEqual([{ text: 'A hint.', code: 'run();' }]);
    }
    await move(robot);
    expect(await next()).not.toHaveProperty('hints');
  });

  test('can be one of the instructor’s mysteries, with its story, hints and answer', async () => {
    const folder = newFolder({ 'mysteries/shop.yaml': readExampleMystery('docs/mysteries.md') });
    const { enter, follow, move, get } = await startRoom(folder);
    await move({ kind: 'task', id: 'mysteries/shop', hintsShown: 1 });
    const seat = await (await follow(await enter('Ada')))();
    expect(seat?.link).toMatchObject({ path: 'mysteries/play/#shop/1', key: 'mysteries/shop' });
    const [{ task }] = (await get('plan')).own;
    expect(task).toMatchObject({
      text: expect.stringContaining('its Service refuses'),
      answer: [{ code: expect.stringContaining('kubectl') }],
    });
    expect(seat?.hints).toEqual([task.hints[0]]);
  });

  test('makes a hidden mystery (debugging exercise) available, and keeps it available if anyone has joined', async () => {
    const folder = newFolder({ 'mysteries/shop.yaml': readExampleMystery('docs/mysteries.md') });
    const { enter, move, statusOf, key } = await startRoom(folder);
    const statusesDuringAndAfter = async (): Promise<number[]> => {
      await move({ kind: 'task', id: 'mysteries/shop' });
      const during = await statusOf('GET', 'mysteries/shop', '');
      await move(robot);
      return [during, await statusOf('GET', 'mysteries/shop', '')];
    };
    await statusOf('PUT', 'choice', key, { hiddenSteps: [], hiddenMysteries: ['shop'] });
    expect(await statusesDuringAndAfter()).toEqual([200, 404]);
    await enter('Ada');
    expect(await statusesDuringAndAfter()).toEqual([200, 200]);
  });

  test('ignores a late request from the same browser’s other window', async () => {
    const { move, room } = await startRoom();
    await move({ ...open, source: { browserId: 'a', movedAt: 2, isMove: true } });
    expect(await move({ ...closed, source: { browserId: 'a', movedAt: 1, isMove: true } })).toBe(409);
    expect((await room()).moment).toEqual(open);
  });

  test('doesn’t change if the new row is invalid or unknown', async () => {
    const { move, room } = await startRoom();
    await move(robot);
    for (const sent of [
      {},
      { kind: 'say' },
      { kind: 'task', id: 'https://example.com/' },
      { kind: 'task', id: 'mysteries/gone' },
      { kind: 'step', id: 'typo' },
      { kind: 'question', id: 'typo' },
    ])
      expect(await move(sent), JSON.stringify(sent)).toBe(400);
    expect((await room()).moment).toEqual(robot);
  });
});

test('only the instructor can set the row and read the room, and only participants can vote or open a stream', async () => {
  const { enter, statusOf, key } = await startRoom();
  for (const token of ['', await enter('Ada')]) {
    expect(await statusOf('PUT', 'moment', token, robot)).toBe(401);
    expect(await statusOf('GET', 'room', token)).toBe(401);
  }
  for (const token of ['', key])
    for (const [method, path] of [
      ['POST', 'stream'],
      ['PUT', 'vote'],
      ['PUT', 'activity'],
    ] as const)
      expect(await statusOf(method, path, token, {}), path).toBe(401);
});

describe('a vote', () => {
  test('can be changed until the answer is shown, and again if the question is reopened', async () => {
    const { enter, move, vote, room, activities } = await startRoom();
    const [ada, sam] = [await enter('Ada'), await enter('Sam'), await enter('Kim')];
    expect(await vote(ada, RIGHT)).toBe(409);
    await move(open);
    for (const choice of [3, -1, 0.5, '1', 'length', null]) expect(await vote(ada, choice)).toBe(400);
    expect([await vote(ada, WRONG), await vote(ada, RIGHT), await vote(sam, RIGHT)]).toEqual([204, 204, 204]);
    await move(closed);
    expect(await vote(sam, WRONG)).toBe(409);
    expect((await room()).votes).toEqual([0, 2, 0]);
    expect(await activities()).toEqual(['done', 'done', 'not started']);
    await move(robot);
    expect((await room()).votes).toEqual([]);
    await move(open);
    await vote(sam, 2);
    expect((await room()).votes).toEqual([0, 1, 1]);
  });

  test('is only sent to the voter’s streams, and the right choice is withheld until the answer is shown', async () => {
    const { enter, move, vote, follow } = await startRoom();
    const [ada, sam] = [await enter('Ada'), await enter('Sam')];
    await move(open);
    const [ofAda, ofSam] = [await follow(ada), await follow(sam)];
    const question = {
      key: QUESTION,
      title: 'Who noticed?',
      commands: [{ command: 'kubectl get pdos', output: 'error' }],
      choices: ['etcd', 'kubectl', 'The kubelet'],
    };
    await vote(ada, WRONG);
    await move(closed);
    const answer = {
      right: RIGHT,
      reasons: question.choices.map((each) => `Because of ${each}.`),
      proof: [],
    };
    expect([await ofAda(), await ofAda()]).toEqual([
      { moment: open, question },
      { moment: open, question, vote: WRONG },
    ]);
    expect([await ofSam(), await ofSam()]).toEqual([
      { moment: open, question },
      { moment: closed, question: { ...question, answer } },
    ]);
  });

  test.each([
    [['vote right'], { isSolved: true, wasFirstWrong: false }],
    [['vote wrong'], { isSolved: false, wasFirstWrong: true }],
    [['vote wrong', 'vote right'], { isSolved: true, wasFirstWrong: true }],
    [['vote right', 'vote wrong'], { isSolved: true, wasFirstWrong: false }],
    [['page right', 'vote wrong'], { isSolved: true, wasFirstWrong: false }],
    [['page wrong', 'vote right'], { isSolved: true, wasFirstWrong: true }],
    [['vote right', 'page wrong'], { isSolved: true, wasFirstWrong: false }],
  ])('counts in the results like an answer on the question’s page: %j', async (answers, expected) => {
    const { enter, move, vote, ask, get } = await startRoom();
    const ada = await enter('Ada');
    await move(open);
    for (const answer of answers) {
      const isRight = answer.endsWith('right');
      if (answer.startsWith('vote')) await vote(ada, isRight ? RIGHT : WRONG);
      else
        await ask(
          'PUT',
          'solved',
          ada,
          isRight ? { cells: [QUESTION] } : { cells: [], usedSolutions: [QUESTION] },
        );
    }
    const [{ solved, usedSolutions }]: [Participant] = await get('participants');
    expect({ isSolved: solved.length > 0, wasFirstWrong: usedSolutions.length > 0 }).toEqual(expected);
  });

  test('on a reopened question counts as using the solution, if the voter saw the answer before voting', async () => {
    const { enter, move, vote, get } = await startRoom();
    const [early, late] = [await enter('Ada'), await enter('Sam')];
    await move(open);
    await vote(early, RIGHT);
    await move(closed);
    await move(open);
    for (const token of [early, late, await enter('Kim')]) await vote(token, RIGHT);
    const participants: Participant[] = await get('participants');
    expect(participants.map(({ usedSolutions }) => usedSolutions)).toEqual([[], [QUESTION], []]);
  });

  test('on a custom question requires joining, and the answer is withheld until it’s shown', async () => {
    const { enter, follow, move, get, room, statusOf } = await startRoom();
    const ada = await enter('Ada');
    const quiz = { ...custom, answer: { right: 1, explanation: 'It’s early.' } };
    const vote = (token: string) => statusOf('PUT', 'vote', token, { question: customVote.id, choice: 1 });
    await move({ ...customVote, custom: quiz });
    expect(await get('moment', '')).toEqual(customVote);
    const next = await follow(ada);
    expect(await next()).toEqual({
      moment: customVote,
      question: { ...custom, key: 'questions/custom/drink', commands: [] },
    });
    expect([await vote(''), await vote(ada)]).toEqual([401, 204]);
    expect((await next())?.vote).toBe(1);
    expect((await room()).votes).toEqual([0, 1]);
    await move({ ...customVote, isOpen: false, custom: quiz });
    expect((await next())?.question?.answer).toMatchObject({ right: 1, reasons: ['', 'It’s early.'] });
    expect(await vote(ada)).toBe(409);
  });

  test('on a custom question is exported, and is graded again if the instructor changes the answer', async () => {
    const { enter, move, ask } = await startRoom();
    const setAnswer = (right: number) =>
      move({ ...customVote, custom: { ...custom, answer: { right, explanation: '' } } });
    /** Returns the CSV's lines from the column `solved` on, without empty fields. */
    const exportLines = async (): Promise<string[]> => {
      const csv = (await (await ask('GET', 'participants.csv')).text()).replace(/[\d-]+T[\d:.]+Z/g, 'solved');
      return csv
        .trim()
        .split('\r\n')
        .slice(1)
        .map((line) => line.split(',').slice(4).filter(Boolean).join());
    };
    await setAnswer(1);
    for (const choices of [[0], [0, 1]]) {
      const token = await enter('');
      for (const choice of choices) await ask('PUT', 'vote', token, { question: customVote.id, choice });
    }
    await move({ kind: 'pause' });
    expect(await exportLines()).toEqual([
      'no,Tea or coffee?,question,Tea,yes',
      'solved,no,Tea or coffee?,question,Coffee,yes',
    ]);
    await setAnswer(0);
    expect(await exportLines()).toEqual([
      'solved,no,Tea or coffee?,question,Tea,no',
      'no,Tea or coffee?,question,Coffee,yes',
    ]);
    await move({ ...customVote, custom: { ...custom, title: 'Which?' } });
    expect(await exportLines()).toEqual(['no,Which?,poll,Tea', 'no,Which?,poll,Coffee']);
  });

  test.for([
    { ...open, id: 'typo' },
    { ...customVote, custom },
  ])('on $id survives kill -9, but the instructor’s key doesn’t', async (moment) => {
    const folder = newFolder(smallBook);
    const before = await startRoom(folder);
    const tokens = await Promise.all(Array.from({ length: 20 }, () => before.enter('')));
    await before.stop();
    const { server, exited, classView, key = '' } = await spawnClass(folder);
    const put = (path: string, token: string, body: object) =>
      fetch(`${classView}api/${path}`, {
        method: 'PUT',
        headers: { 'content-type': 'application/json', authorization: `Bearer ${token}` },
        body: JSON.stringify(body),
      });
    await put('moment', key, moment);
    const votes = tokens.map((token) => put('vote', token, { question: moment.id, choice: RIGHT }));
    await Promise.any(votes);
    server.kill('SIGKILL');
    await exited;
    const confirmed = (await Promise.allSettled(votes)).flatMap((each, at) =>
      each.status === 'fulfilled' && each.value.ok ? (tokens[at] ?? []) : [],
    );
    const { follow, statusOf } = await startRoom(folder);
    expect(confirmed).not.toEqual([]);
    for (const token of confirmed) expect((await (await follow(token))())?.vote).toBe(RIGHT);
    expect(await statusOf('GET', 'room', key)).toBe(401);
    expect(readFileSync(join(folder, 'class.sqlite'), 'latin1')).not.toContain(key);
  });

  test('can be saved in a class.sqlite of version 6, which keeps its results', async () => {
    const folder = newFolder();
    const file = join(folder, 'class.sqlite');
    copyFileSync('tests/released/c78be430/class-6.sqlite', file);
    const { members, answers } = JSON.parse(readFileSync('tests/released/c78be430/class.json', 'utf8'));
    const { get, move, vote, room, stop } = await startRoom(folder);
    expect(await get('participants')).toEqual(answers.instructor.participants);
    await move(open);
    await vote(members[0].token, RIGHT);
    expect((await room()).votes).toEqual([0, 1, 0]);
    await stop();
    const database = new DatabaseSync(file);
    expect(database.prepare('PRAGMA user_version').get()).toEqual({ user_version: 11 });
    database.close();
  });
});

describe('a participant’s activity', () => {
  test('is tracked per task, and becomes "offline" after 30 seconds unless it’s "done"', async () => {
    const wait = stopClock();
    const { enter, move, ask, statusOf, activities } = await startRoom();
    const [ada, sam, kim, lee] = [
      await enter('Ada'),
      await enter('Sam'),
      await enter('Kim'),
      await enter('Lee'),
    ];
    await move(robot);
    await ask('PUT', 'activity', ada, { task: 'client/robot', activity: 'trying' });
    await ask('PUT', 'activity', sam, { task: 'client/robot', activity: 'has an error' });
    await ask('PUT', 'solved', kim, { cells: ['client/robot.ts'] });
    await ask('PUT', 'activity', lee, { task: 'contest', activity: 'trying' });
    for (const activity of ['done', 'TypeError: x is undefined'])
      expect(await statusOf('PUT', 'activity', lee, { task: 'client/robot', activity })).toBe(400);
    await move({ kind: 'task', id: 'contest' });
    expect(await activities()).toEqual(Array(4).fill('not started'));
    await move(robot);
    wait(29);
    expect(await activities()).toEqual(['trying', 'has an error', 'done', 'not started']);
    wait(1);
    expect(await activities()).toEqual(['offline', 'offline', 'done', 'offline']);
    await ask('PUT', 'activity', sam, {});
    expect(await activities()).toEqual(['offline', 'has an error', 'done', 'offline']);
  });

  test('has the time since its last change, which outlasts a reload and the move to the next task', async () => {
    const wait = stopClock();
    const { enter, move, ask, statusOf, room } = await startRoom();
    const ada = await enter('Ada');
    /** Lets five seconds pass after a report, and returns what the instructor then sees. */
    const report = async (body: object): Promise<unknown[]> => {
      await ask('PUT', 'activity', ada, { task: 'client/robot', ...body });
      wait(5);
      const { activity, seconds, earlierTitle } = (await room()).people[0] ?? {};
      return [activity, seconds, earlierTitle].filter(Boolean);
    };
    wait(20);
    await move(robot);
    expect(await report({ activity: 'not started' })).toEqual(['not started', 5]);
    expect(await report({ activity: 'near miss' })).toEqual(['near miss', 5]);
    await move({ ...robot, hintsShown: 1 });
    expect(await report({ activity: 'not started' })).toEqual(['near miss', 10]);
    expect(await report({ activity: 'has an error' })).toEqual(['has an error', 5]);
    expect(await report({})).toEqual(['has an error', 10]);
    await move({ kind: 'task', id: 'contest' });
    const behind = { task: 'contest', earlierTask: 'client/robot', activity: 'has an error' };
    expect(await report(behind)).toEqual(['has an error', 15, 'A robot']);
    expect(await report({ ...behind, activity: 'not started' })).toEqual(['trying', 5, 'A robot']);
    expect(await statusOf('PUT', 'activity', ada, { ...behind, earlierTask: 'My own text' })).toBe(400);
    expect(await report({ task: 'contest', activity: 'trying' })).toEqual(['trying', 5]);
  });

  test('doesn’t become "offline" if a hidden tab only reports once a minute', async () => {
    const wait = stopClock();
    const { enter, ask, activities } = await startRoom();
    await ask('PUT', 'activity', await enter('Ada'), { isHidden: true });
    wait(65);
    expect(await activities()).toEqual(['not started']);
    wait(25);
    expect(await activities()).toEqual(['offline']);
  });

  test('is "done" in the contest and its finale once a plugin is sent', async () => {
    const { enter, move, ask, activities } = await startRoom();
    const [ada] = [await enter('Ada'), await enter('Sam')];
    await ask('POST', 'submissions', ada, { cell: 'workbench/score.ts', text: '// Mine.' });
    for (const moment of [{ kind: 'task', id: 'contest' }, { kind: 'finale' }]) {
      await move(moment);
      expect(await activities()).toEqual(['done', 'not started']);
    }
  });
});

test('the export has a row for each participant and each task that was set, until "Delete all"', async () => {
  const folder = newFolder();
  const exportFrom = async ({ ask }: Pick<Awaited<ReturnType<typeof startRoom>>, 'ask'>): Promise<string[]> =>
    (await (await ask('GET', 'participants.csv')).text())
      .replace(/,[\d-]+T[\d:.]+Z/g, '')
      .trim()
      .split('\r\n');
  const first = await startRoom(folder);
  // A rehearsal sets nothing.
  await first.move({ kind: 'task', id: 'contest' });
  await first.move(robot);
  const [ada] = [await first.enter('Ada'), await first.enter('Sam')];
  await first.ask('PUT', 'activity', ada, { task: 'client/robot', activity: 'has an error' });
  await first.move(open);
  expect(await exportFrom(first)).toEqual([
    'number,name,joined,exercise,solved,used_solution,title,kind,stuck,state',
    '1,Ada,client/robot.ts,,no,A robot,exercise,,has an error',
    `1,Ada,${QUESTION},,no,Who noticed?,question,,`,
    '2,Sam,client/robot.ts,,no,A robot,exercise,,',
    `2,Sam,${QUESTION},,no,Who noticed?,question,,`,
  ]);
  await first.stop();
  const restarted = await startRoom(folder);
  expect(await exportFrom(restarted)).toHaveLength(5);
  await restarted.move({ kind: 'pause' });
  await restarted.ask('DELETE', 'participants');
  await restarted.ask('POST', 'handouts', restarted.key, { cell: 'card-1.ts', text: '// A rehearsal.' });
  expect((await restarted.get('plan')).assigned).toEqual({});
  await restarted.enter('Kim');
  await restarted.ask('POST', 'handouts', restarted.key, { cell: 'card-1.ts', text: '// Start here.' });
  expect((await exportFrom(restarted)).slice(1)).toEqual(['1,Kim,client/robot.ts,,no,A robot,exercise,']);
});

test('the export and the time that people have been stuck are the same after kill -9', async () => {
  const folder = newFolder(smallBook);
  const { server, exited, classView, key } = await spawnClass(folder);
  const ask = (method: string, path: string, token = key, body?: object) =>
    fetch(`${classView}api/${path}`, {
      method,
      headers: { 'content-type': 'application/json', authorization: `Bearer ${token}` },
      body: body ? JSON.stringify(body) : null,
    });
  const enter = async (name: string) => (await (await ask('POST', 'join', '', { name })).json()).token;
  const [ada, sam, kim] = [await enter('Ada'), await enter('Sam'), await enter('Kim')];
  await ask('PUT', 'moment', key, { ...customVote, custom });
  await ask('PUT', 'vote', ada, { question: customVote.id, choice: 1 });
  await ask('PUT', 'moment', key, robot);
  await ask('PUT', 'solved', ada, { cells: ['client/robot.ts'] });
  await ask('PUT', 'activity', sam, { task: 'client/robot', activity: 'near miss' });
  await ask('PUT', 'moment', key, { kind: 'task', id: 'contest' });
  await ask('PUT', 'activity', sam, { task: 'contest', earlierTask: 'client/robot', activity: 'near miss' });
  await ask('PUT', 'activity', kim, { task: 'contest', activity: 'has an error' });
  const before = await (await ask('GET', 'participants.csv')).text();
  server.kill('SIGKILL');
  await exited;
  expect(before).toMatch(/Ada.*Coffee.*Sam.*near miss.*Kim.*has an error/s);

  const wait = stopClock();
  wait(600);
  const restarted = await startRoom(folder);
  expect(await (await restarted.ask('GET', 'participants.csv')).text()).toBe(before);
  const { people } = await restarted.room();
  expect(people).toMatchObject([
    { activity: 'not started' },
    { activity: 'near miss', earlierTitle: 'A robot' },
    { activity: 'has an error' },
  ]);
  for (const { seconds } of people) expect(seconds).toBeGreaterThanOrEqual(600);
  await restarted.stop();

  // The next day, the room no longer resumes its row.
  wait(24 * 60 * 60);
  const nextDay = await startRoom(folder);
  expect((await nextDay.room()).moment).toEqual({ kind: 'pause' });
  expect(await (await nextDay.ask('GET', 'participants.csv')).text()).toBe(before);
});

test('a poll that’s edited while it’s open is only exported in the versions that have votes', async () => {
  const { enter, move, ask } = await startRoom();
  const ada = await enter('Ada');
  for (const choice of ['C', 'Co', 'Cocoa', 'Cocoa!']) {
    const id = `custom/${choice.length}`;
    await move({ ...customVote, id, custom: { ...custom, choices: ['Tea', choice] } });
    if (choice === 'Cocoa') await ask('PUT', 'vote', ada, { question: id, choice: 1 });
  }
  const [, ...lines] = (await (await ask('GET', 'participants.csv')).text()).trim().split('\r\n');
  expect(lines).toEqual([expect.stringMatching(/,poll,,Cocoa$/)]);
});

test.each([
  ['Leave', 'me'],
  ['Delete all', 'participants'],
])('"%s" removes a participant’s vote and activity, and closes their event stream', async (_, path) => {
  const { enter, move, vote, ask, follow, room, key } = await startRoom();
  const ada = await enter('Ada');
  await move(robot);
  await ask('PUT', 'activity', ada, { task: 'client/robot', activity: 'has an error' });
  await move(open);
  await vote(ada, RIGHT);
  const next = await follow(ada);
  await next();
  await ask('DELETE', path, path === 'me' ? ada : key);
  expect(await next()).toBeUndefined();
  await enter('Sam');
  expect((await room()).votes).toEqual([0, 0, 0]);
  await move(robot);
  expect((await room()).people).toEqual([
    { number: 1, activity: 'not started', seconds: expect.any(Number) },
  ]);
});

test('the closing slide sends participants their contest place, from the finale if it has run, or else from practice', async () => {
  const { enter, move, ask, follow, key } = await startRoom();
  const [ada, sam, kim] = [await enter('Ada'), await enter('Sam'), await enter('Kim')];
  for (const token of [ada, sam])
    await ask('POST', 'submissions', token, { cell: 'workbench/score.ts', text: '1' });
  const billsOf = (nodes: number) => Array(3).fill({ nodes, pods: 0, zones: 0 });
  const roundOf = (isFinale: boolean) => ({ isFinale, digests: `${isFinale}`, bills: billsOf(40) });
  const rank = (isFinale: boolean, ofAda: number) =>
    ask('PUT', 'ranking', key, {
      round: roundOf(isFinale),
      results: { 1: { bills: billsOf(ofAda) }, 2: { bills: billsOf(20) } },
    });
  await rank(false, 10);
  await move({ kind: 'end' });
  const next = await follow(ada);
  const place = { place: 1, of: 2, sum: 30, standard: 120, isFinale: false };
  expect(await next()).toEqual({ moment: { kind: 'end' }, place });
  await ask('POST', 'finale', key, { round: roundOf(true) });
  await rank(true, 30);
  expect((await next())?.place).toEqual({ ...place, place: 2, sum: 90, isFinale: true });
  expect(await (await follow(kim))()).toEqual({ moment: { kind: 'end' } });
  await ask('DELETE', 'me', sam);
  expect((await (await follow(ada))())?.place).toMatchObject({ place: 2, of: 2 });
});

test('each participant has their own rate limit, and the instructor has none', async () => {
  stopClock();
  const { enter, statusOf, key } = await startRoom();
  const [ada, sam] = [await enter('Ada'), await enter('Sam')];
  const refusals = async (token: string): Promise<number> => {
    let count = 0;
    for (let sent = 0; sent < 201; sent++) count += Number((await statusOf('GET', 'moment', token)) === 429);
    return count;
  };
  // The limit is 200. The two join requests had no token, so they already count against the IP address.
  expect([await refusals(''), await refusals(ada), await refusals(sam), await refusals(key)]).toEqual([
    3, 1, 1, 0,
  ]);
});

test('opening a seventh stream closes the participant’s oldest one', async () => {
  const { enter, follow } = await startRoom();
  const ada = await enter('Ada');
  const oldest = await follow(ada);
  await oldest();
  for (let count = 0; count < 6; count++) await follow(ada);
  expect(await oldest()).toBeUndefined();
});
