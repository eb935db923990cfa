/** Checks that classes with votes from earlier releases still load, and so does their members' localStorage. */
import { copyFileSync, globSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { bookCatalog } from '../../src/generator/content/workshop/catalog.ts';
import { chaptersInClass } from '../../src/generator/content/workshop/chapters-in-class.ts';
import { loadMember, type Member } from '../../src/workshop/client/saved-member.ts';
import { readSeatStream } from '../../src/workshop/client/seat-stream.ts';
import { openBrowser } from '../browser/state/saved-work/fake-browser.ts';
import { contents, smallBook } from '../workshop/server/small-book.ts';
import { newFolder, startClass } from '../workshop/server/started-class.ts';
import { readFixture } from './recordings.ts';

interface RecordedClass {
  readonly members: readonly { readonly localStorage: object }[];
  /** The response to each GET request, by role and path. */
  readonly answers: Readonly<Record<'anybody' | 'instructor', Readonly<Record<string, object>>>>;
}

/** This class has voted on two questions, and is at a task, which the member Ada has solved. */
const { members, answers }: RecordedClass = JSON.parse(readFixture('3dcb6a8f/class.json'));

const loadMembers = (saved = members): (Member | undefined)[] =>
  saved.map((member) => {
    openBrowser();
    Object.assign(localStorage, member.localStorage);
    return loadMember();
  });

/** Starts the class with today's catalog, because a saved vote is an index into a question's choices. */
async function startRecordedClass(
  file = '3dcb6a8f/class-7.sqlite',
  book = smallBook,
): ReturnType<typeof startClass> {
  const folder = newFolder();
  copyFileSync(join(import.meta.dirname, file), join(folder, 'class.sqlite'));
  return startClass(folder, { ...book, 'class/catalog.json': JSON.stringify(await bookCatalog()) });
}

afterEach(() => void vi.useRealTimers().unstubAllGlobals());

test('each saved member loads, and is still set to follow the presenter', () => {
  expect(loadMembers()).toMatchObject([
    { number: 1, name: 'Ada', followsRoom: true },
    { number: 2, name: 'Sam', followsRoom: true },
    { number: 3, name: 'Zoë', followsRoom: true },
  ]);
});

test('a saved class still serves its lesson, results and submission', { tags: ['slow'] }, async () => {
  const { get } = await startRecordedClass();
  // Skip `moment`: the database doesn't store the current agenda row, which the presenter resends after a
  // restart.
  for (const [who, byPath] of Object.entries(answers))
    for (const [path, recorded] of Object.entries(byPath))
      if (path !== 'moment')
        expect(await get(path, who === 'anybody' ? '' : undefined), path).toMatchObject(recorded);
});

test.for([
  { id: 'created', totals: [1, 2, 0], byMember: [1, 0, 1], right: 1 },
  { id: 'extra-volume', totals: [1, 0, 1], byMember: [2, 0, undefined], right: 0 },
])(
  'the vote totals and each member’s vote on the question $id are restored',
  { tags: ['slow'] },
  async (expected) => {
    const { ask, get, key } = await startRecordedClass();
    await ask('PUT', 'moment', key, { kind: 'question', id: expected.id, isOpen: false });
    expect((await get('room')).votes).toEqual(expected.totals);
    for (const [index, member] of loadMembers().entries()) {
      const { value: seat } = await readSeatStream(await ask('POST', 'stream', member?.token, {})).next();
      expect([seat?.vote, seat?.question?.answer?.right]).toEqual([expected.byMember[index], expected.right]);
    }
  },
);

describe('a class.sqlite of version 9, from release d914606e', { tags: ['slow'] }, () => {
  const recorded: { tokens: Record<string, string>; answers: Record<string, object> } = JSON.parse(
    readFixture('d914606e/class.json'),
  );

  test('the room’s position, the custom votes, a contest entry and a request for help are restored', async () => {
    // The server only resumes a recent position, so start it a minute after the instructor's last move.
    vi.setSystemTime(1_798_870_436_228);
    const { get } = await startRecordedClass('d914606e/class-9.sqlite');
    for (const [path, answer] of Object.entries(recorded.answers))
      expect(await get(path), path).toMatchObject(answer);
  });

  test('a member who saw a quiz’s answer without voting is marked when she votes later', async () => {
    const { ask, get, key } = await startRecordedClass('d914606e/class-9.sqlite');
    const id = 'custom/166kx8k';
    const [{ title, choices, right }] = (await get('plan')).customVotes;
    const custom = { title, choices, answer: { right, explanation: '' } };
    await ask('PUT', 'moment', key, { kind: 'question', id, isOpen: true, custom });
    await ask('PUT', 'vote', recorded.tokens['Zoë'], { question: id, choice: right });
    expect((await get('room')).votes).toEqual([1, 2]);
    expect((await get('participants'))[2].usedSolutions).toEqual([`questions/${id}`]);
  });
});

test('a class of release 8dcd4cb2 resumes its task, with its votes, code and handout', {
  tags: ['slow'],
}, async () => {
  const recorded = JSON.parse(readFixture('8dcd4cb2/class.json'));
  vi.setSystemTime(recorded.recordedAt);
  const cards = [
    { cell: 'steps/score.ts', title: 'Step 14: Score', path: '3-handoff/score/', task: 'goals/score/1' },
  ];
  const book = { ...smallBook, 'class/contents.json': JSON.stringify({ ...contents, cards }) };
  const { ask, get } = await startRecordedClass('8dcd4cb2/class-9.sqlite', book);
  for (const [path, answer] of Object.entries<object>(recorded.answers))
    expect(await get(path), path).toMatchObject(answer);
  for (const member of loadMembers(recorded.members)) {
    const { value: seat } = await readSeatStream(await ask('POST', 'stream', member?.token, {})).next();
    expect(seat).toMatchObject({ link: { path: 'workbench/mutate/' }, hints: [{}] });
  }
});

test('a class of release 00191c5a resumes chapter 4’s vote, with its results, code and handout', {
  tags: ['slow'],
}, async () => {
  const recorded = JSON.parse(readFixture('00191c5a/class.json'));
  vi.setSystemTime(recorded.recordedAt);
  const book = { ...smallBook, 'class/contents.json': JSON.stringify({ ...contents, ...chaptersInClass() }) };
  const { ask, get } = await startRecordedClass('00191c5a/class-9.sqlite', book);
  for (const [path, answer] of Object.entries<object>(recorded.answers))
    expect(await get(path), path).toMatchObject(answer);
  const votes = [];
  for (const member of loadMembers(recorded.members)) {
    const { value: seat } = await readSeatStream(await ask('POST', 'stream', member?.token, {})).next();
    votes.push(seat?.question?.choices[seat.vote ?? -1]);
  }
  expect(votes).toEqual(['The fastest node', 'All three nodes', undefined]);
});

test('a class of release b1d8e353 resumes its task, and still has the answer that only Sam was sent', {
  tags: ['slow'],
}, async () => {
  const recorded = JSON.parse(readFixture('b1d8e353/class.json'));
  vi.setSystemTime(recorded.recordedAt);
  const book = { ...smallBook, 'class/contents.json': JSON.stringify({ ...contents, ...chaptersInClass() }) };
  const { get } = await startRecordedClass('b1d8e353/class-10.sqlite', book);
  for (const [path, answer] of Object.entries<object>(recorded.answers))
    expect(await get(path), path).toMatchObject(answer);
  const [ada, sam] = loadMembers(recorded.members);
  expect(await get('handouts/1', sam?.token)).toEqual(recorded.handout);
  expect(await get('handouts/1', ada?.token)).toHaveProperty('error');
});

test('a class of release 3b0f4c513 resumes its task, with its results, poll and request for help', {
  tags: ['slow'],
}, async () => {
  const { recordedAt, answers } = JSON.parse(readFixture('3b0f4c513/class.json'));
  vi.setSystemTime(recordedAt);
  const book = { ...smallBook, 'class/contents.json': JSON.stringify({ ...contents, ...chaptersInClass() }) };
  const { get } = await startRecordedClass('3b0f4c513/class-10.sqlite', book);
  const { plan, ...others } = answers;
  for (const [path, answer] of Object.entries<object>(others))
    expect(await get(path), path).toMatchObject(answer);
  expect(await get('plan')).toMatchObject({
    customVotes: plan.customVotes,
    assigned: { 'goals/chapter-2': 'Stop helper', [plan.customVotes[0].cell]: 'Have you used kubectl?' },
  });
});

test.for(globSync('*/*.sqlite', { cwd: import.meta.dirname }))(
  '%s opens, and exports each of its participants',
  async (file) => {
    const folder = newFolder();
    copyFileSync(join(import.meta.dirname, file), join(folder, 'class.sqlite'));
    const { ask, get } = await startClass(folder);
    const { people } = await get('room');
    const csv = await (await ask('GET', 'participants.csv')).text();
    expect(people).not.toEqual([]);
    for (const { number } of people) expect(csv).toContain(`\r\n${number},`);
  },
);
