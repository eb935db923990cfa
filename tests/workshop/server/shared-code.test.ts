/** Tests the code that the class server stores: participants' submissions and the instructor's handouts. */
import { copyFileSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { fewUnlessSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import { expect, test } from 'vitest';
import { type Handout, SUBMISSIONS_MAX, TEXT_BYTES_MAX } from '../../../src/workshop/protocol/shared-code.ts';
import { smallBook } from './small-book.ts';
import { newFolder, spawnClass, startClass } from './started-class.ts';

const cell = 'card-0.ts';

async function classWithAda() {
  const started = await startClass(newFolder());
  const ada = await started.enter('Ada');
  const submit = (text: unknown, card = cell, token = ada) =>
    started.ask('POST', 'submissions', token, { cell: card, text });
  return { ...started, ada, submit };
}

test('only the instructor can mark a request for help as handled, and the next request is open again', async () => {
  const { ada, ask, get, key } = await classWithAda();
  const askForHelp = () => ask('POST', 'submissions', ada, { cell, text: 'code', purpose: 'help' });
  await askForHelp();
  expect((await ask('PUT', 'handled/1', ada, {})).status).toBe(401);
  await ask('PUT', 'handled/1', key, {});
  expect(await get('submissions')).toMatchObject([{ isHandled: true }]);
  await askForHelp();
  expect((await get('submissions'))[0]).not.toHaveProperty('isHandled');
});

test('a submission arrives unchanged, and a newer one replaces it under a new ID', async () => {
  const { submit, get, ask } = await classWithAda();
  const text = '\uFEFF</script>\0 é 😀\r\n//# file=cluster.yaml\n';
  await submit('first');
  await submit(text);
  expect(await get('submissions')).toEqual([
    { id: 2, cell, at: expect.any(Number), participant: 1, name: 'Ada', task: '', verdict: '', purpose: '' },
  ]);
  expect((await get('submissions/2')).text).toBe(text);
  expect((await ask('GET', 'submissions/1')).status).toBe(404);
});

test.for<[object, string, string]>([
  [{ task: 'goals/kubeconfig/1', verdict: '<b>No</b> limit' }, 'goals/kubeconfig/1', '<b>No</b> limit'],
  [{ task: 'unknown', verdict: ' two\r\n\0lines ' }, 'client/robot.ts', 'two lines'],
  [{ verdict: '😀'.repeat(2_001) }, 'client/robot.ts', '😀'.repeat(2_000)],
  [{ task: 7, verdict: {} }, 'client/robot.ts', ''],
])(
  'a verdict is cut to one short line, and an unknown task falls back to the card’s (case %#)',
  async ([sent, task, verdict]) => {
    const { ask, get, ada } = await classWithAda();
    await ask('POST', 'submissions', ada, { cell: 'card-1.ts', text: 'code', ...sent });
    expect(await get('submissions')).toMatchObject([{ task, verdict }]);
  },
);

test.for([
  { verdict: 'Error: boom', solved: 'client/robot.ts', isOutdated: true },
  { verdict: 'Error: boom', solved: 'goals/kubeconfig/1', isOutdated: undefined },
  { verdict: 'Solved.', solved: 'client/robot.ts', isOutdated: undefined },
])(
  'only failing code is outdated once its task is solved: $verdict, $solved',
  async ({ verdict, solved, isOutdated }) => {
    const { ask, get, ada } = await classWithAda();
    await ask('POST', 'submissions', ada, { cell: 'card-1.ts', text: 'code', verdict, purpose: 'help' });
    await ask('PUT', 'solved', ada, { cells: [solved] });
    expect((await get('submissions'))[0].isOutdated).toBe(isOutdated);
    expect((await get('submissions/1')).isOutdated).toBe(isOutdated);
  },
);

test('migrating version 7 keeps the submissions, and doesn’t reuse the IDs of deleted ones', async () => {
  const folder = newFolder();
  const file = join(folder, 'class.sqlite');
  copyFileSync('tests/released/3dcb6a8f/class-7.sqlite', file);
  const database = new DatabaseSync(file);
  database.exec(`
    REPLACE INTO submissions (id, participant, cell, at, text) VALUES (40, 1, 'a.ts', 0, x'61'), (50, 1, 'b.ts', 0, x'62');
    DELETE FROM submissions WHERE id = 50;`);
  database.close();
  const { ask, get, enter } = await startClass(folder);
  await ask('POST', 'submissions', await enter('Kim'), { cell, text: 'code' });
  expect(await get('submissions/40')).toMatchObject({ cell: 'a.ts', text: 'a' });
  expect((await get('submissions')).at(-1)).toMatchObject({ id: 51 });
});

test('only participants submit, and only the instructor reads submissions or changes handouts', async () => {
  const { submit, ask, ada } = await classWithAda();
  await submit('code');
  const answers = await Promise.all([
    submit('code', cell, ''),
    ask('GET', 'submissions', ada),
    ask('GET', 'submissions/1', ada),
    ask('POST', 'handouts', ada, { cell, text: 'code' }),
    ask('DELETE', 'handouts/1', ada),
  ]);
  expect(answers.map(({ status }) => status)).toEqual([401, 401, 401, 401, 401]);
});

test('the size and the number of a participant’s submissions are limited', async () => {
  const { submit, enter } = await classWithAda();
  const longest = 'é'.repeat(TEXT_BYTES_MAX.submissions / 2);
  expect((await submit(longest)).status).toBe(204);
  expect((await (await submit(`${longest}.`)).json()).error).toContain('65 kB, and you can send up to 64 kB');
  for (const answer of [await submit(' '), await submit(7), await submit('code', 'unknown.ts')])
    expect(answer.status).toBe(400);
  for (let at = 1; at <= SUBMISSIONS_MAX; at++)
    expect((await submit('code', `card-${at}.ts`)).status).toBe(at < SUBMISSIONS_MAX ? 204 : 409);
  expect((await submit('an entry', 'workbench/score.ts')).status).toBe(204);
  expect((await submit('a new version')).status).toBe(204);
  expect((await submit('code', 'card-24.ts', await enter('Grace'))).status).toBe(204);
});

test('anyone can read a handout until the instructor deletes it', async () => {
  const { ask, get, key } = await classWithAda();
  const text = '\n'.repeat(TEXT_BYTES_MAX.handouts - 1).concat('.');
  await ask('POST', 'handouts', key, { cell, text });
  expect((await get('lesson', '')).handouts).toEqual([
    {
      id: 1,
      cell,
      at: expect.any(Number),
      title: 'Card 0',
      path: 'step/',
      recipient: null,
      answer: null,
      solves: null,
    },
  ]);
  expect((await get('handouts/1', '')).text).toBe(text);
  await ask('DELETE', 'handouts/1');
  expect((await get('lesson', '')).handouts).toEqual([]);
  expect((await ask('GET', 'handouts/1', '')).status).toBe(404);
});

const robotsAnswer = { cell: 'card-1.ts', text: 'The answer.', answer: 'client/robot', solves: '' };

test('only its recipient can list and read a handout that has one', async () => {
  const { ask, get, enter, ada, key } = await classWithAda();
  await ask('POST', 'handouts', key, { ...robotsAnswer, recipient: 1 });
  expect((await get('lesson', ada)).handouts).toMatchObject([
    { id: 1, recipient: 1, solves: 'client/robot.ts', title: 'The answer to “A robot”' },
  ]);
  expect((await get('handouts/1', ada)).text).toBe('The answer.');
  for (const token of [await enter('Grace'), '', 'unknown']) {
    expect((await get('lesson', token)).handouts).toEqual([]);
    expect((await ask('GET', 'handouts/1', token)).status).toBe(404);
  }
  expect((await ask('POST', 'handouts', key, { ...robotsAnswer, recipient: 3 })).status).toBe(404);
});

test('an answer doesn’t replace the instructor’s own handout, and is listed once', async () => {
  const { ask, get, enter, ada, key } = await classWithAda();
  const grace = await enter('Grace');
  const idsFor = async (token: string) => (await get('lesson', token)).handouts.map(({ id }: Handout) => id);
  await ask('POST', 'handouts', key, { cell: robotsAnswer.cell, text: 'Mine.' });
  for (const recipient of [null, null, 1]) await ask('POST', 'handouts', key, { ...robotsAnswer, recipient });
  expect(await idsFor(grace)).toEqual([1, 3]);
  expect(await idsFor(ada)).toEqual([1, 4]);
  expect((await ask('GET', 'handouts/2')).status).toBe(404);
});

test.for(['me', 'participants'])('DELETE %s erases a handout that has a recipient', async (path) => {
  const { ask, get, enter, ada, key, file } = await classWithAda();
  await ask('POST', 'handouts', key, { ...robotsAnswer, recipient: 1 });
  expect(readFileSync(file, 'latin1')).toContain('The answer.');
  await ask('DELETE', path, path === 'me' ? ada : key);
  expect(readFileSync(file, 'latin1')).not.toContain('The answer.');
  // Kim gets Ada's number.
  expect((await get('lesson', await enter('Kim'))).handouts).toEqual([]);
});

test.for(globSync('tests/{released/*,workshop/server}/class-[3-9].sqlite'))(
  'migrating %s keeps the handouts for the room, and doesn’t reuse their IDs',
  async (released) => {
    const folder = newFolder();
    const file = join(folder, 'class.sqlite');
    copyFileSync(released, file);
    const database = new DatabaseSync(file);
    database.exec("INSERT INTO handouts VALUES (40, 'a.ts', 0, x'61'), (50, 'b.ts', 0, x'62')");
    database.exec('DELETE FROM handouts WHERE id = 50');
    const before = database.prepare('SELECT id, cell, at, CAST(text AS TEXT) AS text FROM handouts').all();
    database.close();
    const { ask, get, key } = await startClass(folder);
    for (const row of before)
      expect(await get(`handouts/${row['id']}`, '')).toEqual({
        ...row,
        recipient: null,
        answer: null,
        solves: null,
      });
    await ask('POST', 'handouts', key, { cell, text: 'code' });
    expect((await get('lesson', '')).handouts.at(-1)).toMatchObject({ id: 51 });
  },
);

test('leaving and "Delete all" erase code from class.sqlite, and submission IDs aren’t reused', async () => {
  const { submit, ask, get, enter, ada, key, file } = await classWithAda();
  const inFile = () => readFileSync(file, 'latin1').match(/code of \w+\./g) ?? [];
  await submit('code of Ada.');
  await submit('code of Grace.', cell, await enter('Grace'));
  await ask('DELETE', 'me', ada);
  expect(inFile()).toEqual(['code of Grace.']);
  await ask('POST', 'handouts', key, { cell, text: 'code of Grace.' });
  await ask('DELETE', 'participants');
  expect(inFile()).toEqual([]);
  await submit('code', cell, await enter('Kim'));
  expect(await get('submissions')).toMatchObject([{ id: 3 }]);
});

test.for(fewUnlessSoak([23, 5, 61], 1))(
  'kill -9 after %i submissions loses none that was acknowledged',
  { tags: ['slow'] },
  async (count) => {
    const folder = newFolder(smallBook);
    const { server, exited, classView } = await spawnClass(folder);
    const post = (path: string, body: object, token = '') =>
      fetch(`${classView}api/${path}`, {
        method: 'POST',
        headers: { 'content-type': 'application/json', authorization: `Bearer ${token}` },
        body: JSON.stringify(body),
      });
    const acknowledged: string[] = [];
    await Promise.allSettled(
      Array.from({ length: 8 }, async () => {
        const { token, number } = await (await post('join', {})).json();
        for (let at = 0; at < SUBMISSIONS_MAX; at++) {
          const text = `${number}/${at} `.repeat(2_000);
          const { ok } = await post('submissions', { cell: `card-${at}.ts`, text }, token);
          if (ok && acknowledged.push(text) === count) server.kill('SIGKILL');
        }
      }),
    );
    await exited;
    const { get } = await startClass(folder);
    const saved: string[] = [];
    for (const { id } of await get('submissions')) saved.push((await get(`submissions/${id}`)).text);
    expect(acknowledged.length).toBeGreaterThanOrEqual(count);
    expect(acknowledged.filter((text) => !saved.includes(text))).toEqual([]);
  },
);
