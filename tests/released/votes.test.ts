/**
 * Checks that a class.sqlite (schema version 7) and its members' localStorage from release 3dcb6a8f still
 * load. The class has voted on two questions, and is now at a task, which the member Ada has solved.
 */
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { bookCatalog } from '../../src/build/book/catalog.ts';
import { loadMember, type Member } from '../../src/workshop/client/saved-member.ts';
import { readSeatStream } from '../../src/workshop/client/seat-stream.ts';
import { openBrowser } from '../browser/state/saved-work/fake-browser.ts';
import { smallBook } from '../workshop/server/small-book.ts';
import { newFolder, startClass } from '../workshop/server/started-class.ts';
import { readFixture } from './recordings.ts';

interface RecordedClass {
  readonly members: readonly { readonly localStorage: object }[];
  /** The response to each GET request, by role and path. */
  readonly answers: Readonly<Record<'anybody' | 'instructor', Readonly<Record<string, object>>>>;
}

const { members, answers }: RecordedClass = JSON.parse(readFixture('3dcb6a8f/class.json'));

const loadMembers = (): (Member | undefined)[] =>
  members.map((member) => {
    openBrowser();
    Object.assign(localStorage, member.localStorage);
    return loadMember();
  });

/** Starts the class with today's catalog, because a saved vote is an index into a question's choices. */
async function startRecordedClass(): ReturnType<typeof startClass> {
  const folder = newFolder();
  copyFileSync(join(import.meta.dirname, '3dcb6a8f/class-7.sqlite'), join(folder, 'class.sqlite'));
  return startClass(folder, { ...smallBook, 'class/catalog.json': JSON.stringify(await bookCatalog()) });
}

afterEach(() => void vi.unstubAllGlobals());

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
