/**
 * Checks that the server still reads a class.sqlite from release c78be430, and responds as that release did.
 * The class has had a practice round and a finale, after which the participant Ada sent another plugin. One
 * member has left, and the first handout was withdrawn.
 */
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { owningCardOf } from '../../src/browser/state/saved-work/migration/owning-card.ts';
import { filesIn } from '../../src/cli/site/book-files.ts';
import { serve } from '../../src/cli/site/site-server.ts';
import { GET } from '../../src/pages/cells.json.ts';
import type { ClassPlan } from '../../src/workshop/protocol/contents.ts';
import { openClassInFolder } from '../../src/workshop/server/open-class.ts';
import { contents, smallBook } from '../workshop/server/small-book.ts';
import { newFolder } from '../workshop/server/started-class.ts';
import { readFixture } from './recordings.ts';

interface RecordedClass {
  readonly members: readonly { readonly token: string; readonly number: number; readonly name: string }[];
  /** The response to each GET request, by role and path. `plan` includes part of `class/contents.json`. */
  readonly answers: {
    readonly anybody: { readonly 'mysteries/shop': string };
    readonly instructor: { readonly plan: ClassPlan };
  };
  /** The addresses that put each submission on the projector. */
  readonly addresses: readonly string[];
}

const { members, answers, addresses }: RecordedClass = JSON.parse(readFixture('c78be430/class.json'));

/** Sends a request, by default as the instructor. */
type SendRequest = (method: string, path: string, token?: string, body?: object) => Promise<Response>;

async function startRecordedClass(): Promise<SendRequest> {
  const { choice: _, own: __, problems: ___, ...recorded } = answers.instructor.plan;
  const book = filesIn(
    newFolder({ ...smallBook, 'class/contents.json': JSON.stringify({ ...contents, ...recorded }) }),
  );
  const folder = newFolder({ 'mysteries/shop.yaml': answers.anybody['mysteries/shop'] });
  copyFileSync(join(import.meta.dirname, 'c78be430/class-6.sqlite'), join(folder, 'class.sqlite'));
  const opened = await openClassInFolder(folder, book);
  if ('error' in opened) throw new Error(opened.error);
  const options = { port: 0, host: '127.0.0.1', base: '/', isolation: false, strictPort: true };
  const server = await serve({ ...options, folder: book, middleware: opened.requests });
  onTestFinished(() => server.close().then(opened.close));
  return (method, path, token = opened.key, body) =>
    fetch(`${server.url}class/api/${path}`, {
      method,
      headers: { 'content-type': 'application/json', authorization: `Bearer ${token}` },
      body: body ? JSON.stringify(body) : null,
    });
}

/** That release put a wrong answer to a question into `used_solution`. It now has a column at the end. */
const withWrongAnswerColumn = (csv: string): string =>
  csv.replace(/^.+/gm, (line) => {
    if (line.includes('used_solution')) return `${line},first_answer_wrong`;
    const [, before, isWrong, after] = /^(.*,questions\/[^,]*,[^,]*,)(yes|no)(.*)/.exec(line) ?? [];
    return isWrong ? `${before}no${after},${isWrong}` : `${line},`;
  });

test.each(['anybody', 'instructor'] as const)(
  'every GET route returns the recorded response for: %s',
  async (who) => {
    const send = await startRecordedClass();
    for (const [path, recorded] of Object.entries<string | object>(answers[who])) {
      const response = await send('GET', path, who === 'anybody' ? '' : undefined);
      // `response.text()` would drop the CSV's byte order mark.
      const text = Buffer.from(await response.arrayBuffer()).toString();
      if (typeof recorded === 'string')
        expect(text, path).toBe(path.endsWith('.csv') ? withWrongAnswerColumn(recorded) : recorded);
      else expect(JSON.parse(text), path).toMatchObject(recorded);
    }
  },
);

test('each member’s token can still send results and code, and leave the class', async () => {
  const send = await startRecordedClass();
  const get = async (path: string): Promise<unknown[]> => (await send('GET', path)).json();
  for (const { token, number, name } of members) {
    await send('PUT', 'solved', token, { cells: ['goals/bind/1'], usedSolutions: [] });
    await send('POST', 'submissions', token, { cell: 'steps/score.ts', text: '// Mine.' });
    const solved = expect.arrayContaining([expect.objectContaining({ cell: 'goals/bind/1' })]);
    expect((await get('participants'))[0]).toMatchObject({ number, name, solved });
    expect((await get('submissions')).at(-1)).toMatchObject({ participant: number, cell: 'steps/score.ts' });
    await send('DELETE', 'me', token);
  }
  expect([await get('participants'), await get('submissions')]).toEqual([[], []]);
});

test('each released #submission URL points to an existing submission and to its program’s page', async () => {
  const send = await startRecordedClass();
  const pages: Record<string, string> = await GET().json();
  for (const address of addresses) {
    const [, page, id] = /^(.*)#submission\/(\d+)/.exec(address) ?? [];
    const { cell, text } = await (await send('GET', `submissions/${id}`)).json();
    expect([owningCardOf(cell, text), pages[cell]], address).toEqual([cell, page]);
  }
});
