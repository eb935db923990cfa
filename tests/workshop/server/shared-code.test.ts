/** Tests the code that the class server stores: participants' submissions and the instructor's handouts. */
import { copyFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { expect, test } from 'vitest';
import { SUBMISSIONS_MAX, TEXT_BYTES_MAX } from '../../../src/workshop/protocol/shared-code.ts';
import { fewUnlessSoak } from '../../soak.ts';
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
  [{ verdict: '😀'.repeat(301) }, 'client/robot.ts', '😀'.repeat(300)],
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
  expect((await submit('a new version')).status).toBe(204);
  expect((await submit('code', 'card-24.ts', await enter('Grace'))).status).toBe(204);
});

test('anyone can read a handout until the instructor deletes it', async () => {
  const { ask, get, key } = await classWithAda();
  const text = '\n'.repeat(TEXT_BYTES_MAX.handouts - 1).concat('.');
  await ask('POST', 'handouts', key, { cell, text });
  expect((await get('lesson', '')).handouts).toEqual([
    { id: 1, cell, at: expect.any(Number), title: 'Card 0', path: 'step/' },
  ]);
  expect((await get('handouts/1', '')).text).toBe(text);
  await ask('DELETE', 'handouts/1');
  expect((await get('lesson', '')).handouts).toEqual([]);
  expect((await ask('GET', 'handouts/1', '')).status).toBe(404);
});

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
