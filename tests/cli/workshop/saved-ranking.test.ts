/** The contest's ranking on the server: in class.sqlite, in the backup and in the CSV. */
import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { smallBook } from './small-book.ts';
import { newFolder, spawnClass, startClass } from './started-class.ts';

const billsOf = (...amounts: number[]) => amounts.map((nodes) => ({ nodes, pods: 0, zones: 0.25 }));
const round = { isFinale: true, isBooksCluster: true, digests: 'a,b,c', bills: billsOf(40, 41, 42) };
const results = {
  1: { bills: billsOf(9, 9, 9) },
  2: { bills: billsOf(1, 2, 3) },
  3: { bills: billsOf(3, 2, 1) },
  4: { error: '=SUM(A1)\n@cmd' },
};

/** Each participant but the last sends a plugin. */
async function classWithPlugins(folder = newFolder()) {
  const started = await startClass(folder);
  const tokens: string[] = [];
  for (const name of ['Ada', 'Kim', 'Lee', 'Sam', 'Zoe']) tokens.push(await started.enter(name));
  const submit = (token?: string, verdict = 'It pays no fines.') =>
    started.ask('POST', 'submissions', token, { cell: 'card-0.ts', text: 'code', verdict });
  for (const [at, token] of tokens.slice(0, -1).entries()) await submit(token, at === 2 ? '+1' : undefined);
  const save = (body: object, token?: string) => started.ask('PUT', 'ranking', token, body);
  return { ...started, tokens, submit, save };
}

test('the CSV ends with each participant’s place, bills and verdict, and their text stays text', async () => {
  const { ask, save } = await classWithPlugins();
  await save({ round, results });
  const lines = (await (await ask('GET', 'participants.csv')).text()).trim().split('\r\n');
  expect(lines.map((line) => line.split(',').slice(8).join())).toEqual([
    'round,place,bill,bill_1,bill_2,bill_3,verdict',
    'finale,3,27.75,9.25,9.25,9.25,It pays no fines.',
    'finale,1,6.75,1.25,2.25,3.25,It pays no fines.',
    `finale,1,6.75,3.25,2.25,1.25,"'+1"`,
    `finale,,,,,,"'=SUM(A1) '@cmd"`,
    ',,,,,,',
  ]);
});

test('the backup has the ranking', async () => {
  const { ask, save } = await classWithPlugins();
  await save({ round, results });
  const folder = newFolder();
  writeFileSync(join(folder, 'class.sqlite'), await (await ask('GET', 'backup')).bytes());
  expect(await (await startClass(folder)).get('ranking')).toEqual({ round, results });
});

test('a result goes with its code, with its participant, and with the next ranking', async () => {
  const { ask, get, save, submit, tokens } = await classWithPlugins();
  await save({ round, results });
  await submit(tokens[0]);
  await ask('DELETE', 'me', tokens[1]);
  expect(Object.keys((await get('ranking')).results)).toEqual(['3', '4']);
  await save({ round, results: { 1: results[1], 4: results[2] } });
  expect((await get('ranking')).results).toEqual({ 4: results[2] });
  await ask('DELETE', 'participants');
  expect(await get('ranking')).toEqual({ results: {} });
});

test('only the instructor reads or saves a ranking, and a malformed one changes nothing', async () => {
  const { ask, get, save, tokens } = await classWithPlugins();
  await save({ round, results });
  const answers = [
    await ask('GET', 'ranking', tokens[0]),
    await save({ round, results: {} }, tokens[0]),
    await save({ results }),
    await save({ round }),
    await save({ round, results: { 1: { bills: billsOf(1, 2) } } }),
    await save({ round, results: { 1: { bills: [null, 1, { nodes: '=1' }] } } }),
    await save({ round, results: { one: results[1] } }),
  ];
  expect(answers.map(({ status }) => status)).toEqual([401, 401, 400, 400, 400, 400, 400]);
  expect(await get('ranking')).toEqual({ round, results });
});

test('a full class’s ranking fits in a request', async () => {
  const { save } = await classWithPlugins();
  const errors = Array.from({ length: 300 }, (_, id) => [id, { error: '\u0001'.repeat(200) }]);
  expect((await save({ round, results: Object.fromEntries(errors) })).status).toBe(204);
});

test.for([1, 2, 3, 4])('a class.sqlite of version %i takes a ranking', async (version) => {
  const folder = newFolder();
  copyFileSync(new URL(`class-${version}.sqlite`, import.meta.url), join(folder, 'class.sqlite'));
  const { get, save } = await classWithPlugins(folder);
  expect(await get('ranking')).toEqual({ results: {} });
  await save({ round, results });
  expect(await get('ranking')).toEqual({ round, results });
});

test('a class.sqlite of version 4 keeps its results, code, verdicts, tokens and choice', async () => {
  const folder = newFolder();
  copyFileSync(new URL('class-4.sqlite', import.meta.url), join(folder, 'class.sqlite'));
  const { ask, get } = await startClass(folder);
  const [task, usedSolutions] = ['goals/kubeconfig/1', ['client/robot.ts']];
  expect(await get('participants')).toEqual([
    { number: 1, name: 'Ada', joined: 1_000, solved: [{ cell: task, at: 2_000 }], usedSolutions },
  ]);
  expect(await get('submissions/1')).toMatchObject({
    text: 'Ada’s code',
    at: 3_000,
    task,
    verdict: 'Close.',
  });
  expect(await get('handouts/1')).toMatchObject({ text: 'a starter', at: 4_000 });
  expect(await get('lesson')).toMatchObject({ hiddenSteps: [1] });
  expect((await ask('PUT', 'solved', 'U_uws1qM3EFHL_i347tCE05u', { cells: [] })).status).toBe(204);
});

test('kill -9 while rankings are being saved leaves a whole one, and none that was acknowledged is lost', {
  tags: ['slow'],
}, async () => {
  const folder = newFolder(smallBook);
  await (await classWithPlugins(folder)).stop();
  const { server, exited, classView, key } = await spawnClass(folder);
  const rankingOf = (count: number) => ({
    round: { ...round, digests: `${count}` },
    results: Object.fromEntries([1, 2, 3, 4].map((id) => [id, { bills: billsOf(count, id, 0) }])),
  });
  const save = (count: number) =>
    fetch(`${classView}api/ranking`, {
      method: 'PUT',
      headers: { 'content-type': 'application/json', authorization: `Bearer ${key}` },
      body: JSON.stringify(rankingOf(count)),
    });
  for (const count of [1, 2, 3]) expect((await save(count)).status).toBe(204);
  const more = [4, 5, 6, 7, 8, 9].map(save);
  await Promise.any(more);
  server.kill('SIGKILL');
  await Promise.allSettled([exited, ...more]);
  const kept = await (await startClass(folder)).get('ranking');
  expect([4, 5, 6, 7, 8, 9].map(rankingOf)).toContainEqual(kept);
});
