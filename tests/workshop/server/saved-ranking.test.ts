// @module-tag slow
/** Tests how the server stores the scheduler contest's ranking: in class.sqlite, the backup and the CSV. */
import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { expect, test } from 'vitest';
import { CONTEST_CELL } from '../../../src/workshop/protocol/contest-entries.ts';
import { PENDING_VERDICT } from '../../../src/workshop/protocol/saved-ranking.ts';
import { smallBook } from './small-book.ts';
import { newFolder, spawnClass, startClass } from './started-class.ts';

const billsOf = (...amounts: number[]) => amounts.map((nodes) => ({ nodes, pods: 0, zones: 0.25 }));
const round = { isFinale: false, isBooksCluster: true, digests: 'a,b,c', bills: billsOf(40, 41, 42) };
const finale = { ...round, isFinale: true };
const NONE = { results: {} };
const results = {
  1: { bills: billsOf(9, 9, 9) },
  2: { bills: billsOf(1, 2, 3), isBooksSolution: true, isUnrepeatable: true },
  3: { bills: billsOf(3, 2, 1) },
  4: { error: '=SUM(A1)\n@cmd' },
};

/** Starts a class with five participants, of whom the first four have submitted a plugin. */
async function classWithPlugins(folder = newFolder()) {
  const started = await startClass(folder);
  const tokens: string[] = [];
  for (const name of ['Ada', 'Kim', 'Lee', 'Sam', 'Zoe']) tokens.push(await started.enter(name));
  const submit = (token?: string, verdict = 'It pays no fines.', text = 'code') =>
    started.ask('POST', 'submissions', token, { cell: CONTEST_CELL, text, verdict });
  for (const [at, token] of tokens.slice(0, -1).entries())
    await submit(token, [undefined, 'Error: Stopped after 5 s', '+1'][at]);
  const save = (body: object, token?: string) => started.ask('PUT', 'ranking', token, body);
  const startFinale = async (sent = finale) =>
    (await started.ask('POST', 'finale', undefined, { round: sent })).json();
  const runFinale = async () => {
    await startFinale();
    await save({ round: finale, results });
  };
  const csv = async () => (await started.ask('GET', 'participants.csv')).text();
  return { ...started, tokens, submit, save, startFinale, runFinale, csv };
}

const contestIn = (csv: string): string[] =>
  csv
    .trim()
    .split('\r\n')
    .map((line) => line.split(',').slice(8, -1).join());

test.for(['practice', 'finale'])(
  'the CSV has each participant’s place, bills and verdict in the %s',
  async (name) => {
    const { csv, runFinale, save } = await classWithPlugins();
    await (name === 'finale' ? runFinale() : save({ round, results }));
    expect(contestIn(await csv())).toEqual([
      'round,place,bill,bill_1,bill_2,bill_3,verdict,books_solution',
      `${name},2,27.75,9.25,9.25,9.25,It pays no fines.,no`,
      `${name},,6.75,1.25,2.25,3.25,Day 1 doesn’t repeat. Its largest fine is for apps in one zone.,yes`,
      `${name},1,6.75,3.25,2.25,1.25,"'+1",no`,
      `${name},,,,,,"'=SUM(A1) '@cmd",`,
      ',,,,,,,',
    ]);
  },
);

test('the CSV replaces the verdict of a plugin that was sent while it was still running', async () => {
  const { csv, save, submit, tokens } = await classWithPlugins();
  await submit(tokens[4], PENDING_VERDICT);
  await save({ round, results: { 5: results[1] } });
  expect(contestIn(await csv()).at(-1)).toContain('Its largest fine is for apps in one zone.');
});

test('a help request doesn’t affect the contest entries, and a new entry replaces its author’s request', async () => {
  const { ask, get, save, startFinale, tokens } = await classWithPlugins();
  const send = (token: string | undefined, purpose: string) =>
    ask('POST', 'submissions', token, { cell: CONTEST_CELL, text: 'code', purpose });
  await save({ round, results });
  for (const token of [tokens[0], tokens[4], tokens[4]]) await send(token, 'help');
  expect((await get('ranking')).practice.results).toEqual(results);
  expect((await startFinale()).entries).toMatchObject([1, 2, 3, 4].map((id) => ({ id })));
  await send(tokens[0], 'answer');
  expect((await get('submissions')).slice(3)).toMatchObject([
    { name: 'Zoe', purpose: 'help' },
    { name: 'Ada', purpose: 'answer' },
  ]);
});

test('a finale’s CSV and code are unchanged after new plugins, a practice run and a restart', async () => {
  const folder = newFolder();
  const { ask, csv, runFinale, save, stop, submit, tokens } = await classWithPlugins(folder);
  await runFinale();
  const before = await csv();
  for (const token of [tokens[0], tokens[4]]) await submit(token, 'Error: boom', 'newer');
  // The newer plugin also meets a workbench goal, which the CSV doesn't list.
  await ask('PUT', 'solved', tokens[0], { cells: ['goals/score/2'] });
  await save({ round, results: { 5: { bills: billsOf(0, 0, 0) } } });
  await stop();
  const restarted = await startClass(folder);
  expect(await (await restarted.ask('GET', 'participants.csv')).text()).toBe(before);
  expect(await restarted.get('submissions/1')).toMatchObject({ name: 'Ada', text: 'code' });
  expect(Object.keys((await restarted.get('ranking')).practice.results)).toEqual(['5']);
});

test('a repeated finale uses the newest plugins, and reuses unchanged plugins’ bills on the same clusters', async () => {
  const { ask, runFinale, startFinale, submit, tokens } = await classWithPlugins();
  await runFinale();
  await submit(tokens[1]);
  const again = await startFinale();
  expect(again.entries).toMatchObject([{ id: 1 }, { id: 3 }, { id: 4 }, { id: 5, name: 'Kim' }]);
  expect(again.results).toEqual({
    1: { ...results[1], place: 2 },
    3: { ...results[3], place: 1 },
    4: results[4],
  });
  expect((await ask('GET', 'submissions/2')).status).toBe(404);
  expect((await startFinale({ ...finale, digests: 'other' })).results).toEqual({});
});

test('leaving deletes a participant’s finale code, and the others keep their places', async () => {
  const { ask, csv, get, runFinale, tokens } = await classWithPlugins();
  await runFinale();
  const before = contestIn(await csv());
  await ask('DELETE', 'me', tokens[1]);
  expect(contestIn(await csv())).toEqual(before.toSpliced(2, 1));
  expect((await ask('GET', 'submissions/2')).status).toBe(404);
  await ask('DELETE', 'participants');
  expect(await get('ranking')).toEqual({ practice: NONE, finale: NONE });
});

test('the backup contains both the practice and the finale ranking', async () => {
  const { ask, get, runFinale, save } = await classWithPlugins();
  await runFinale();
  await save({ round, results });
  const folder = newFolder();
  writeFileSync(join(folder, 'class.sqlite'), await (await ask('GET', 'backup')).bytes());
  const saved = await (await startClass(folder)).get('ranking');
  expect(saved).toMatchObject({ practice: { round, results }, finale: { round: finale, results } });
  expect(saved).toEqual(await get('ranking'));
});

test('a practice result is deleted when its code is replaced, its author leaves, or a new ranking is saved', async () => {
  const { ask, get, save, submit, tokens } = await classWithPlugins();
  await save({ round, results });
  await submit(tokens[0]);
  await ask('DELETE', 'me', tokens[1]);
  expect(Object.keys((await get('ranking')).practice.results)).toEqual(['3', '4']);
  await save({ round, results: { 1: results[1], 4: results[2] } });
  expect((await get('ranking')).practice.results).toEqual({ 4: results[2] });
  await ask('DELETE', 'participants');
  expect((await get('ranking')).practice).toEqual(NONE);
});

test('only the instructor reads or saves a ranking, and a malformed one changes nothing', async () => {
  const { ask, get, save, tokens } = await classWithPlugins();
  await save({ round, results });
  const answers = [
    await ask('GET', 'ranking', tokens[0]),
    await save({ round, results: {} }, tokens[0]),
    await ask('POST', 'finale', tokens[0], { round: finale }),
    await ask('POST', 'finale', undefined, { round }),
    await save({ results }),
    await save({ round }),
    await save({ round, results: { 1: { bills: billsOf(1, 2) } } }),
    await save({ round, results: { 1: { bills: [null, 1, { nodes: '=1' }] } } }),
    await save({ round, results: { one: results[1] } }),
  ];
  expect(answers.map(({ status }) => status)).toEqual([401, 401, 401, 400, 400, 400, 400, 400, 400]);
  expect(await get('ranking')).toEqual({ practice: { round, results }, finale: NONE });
});

test('a ranking of 300 plugins fits within the request size limit', async () => {
  const { save } = await classWithPlugins();
  const errors = Array.from({ length: 300 }, (_, id) => [id, { error: '\u0001'.repeat(200) }]);
  expect((await save({ round, results: Object.fromEntries(errors) })).status).toBe(204);
});

function folderWithVersion(version: number): string {
  const folder = newFolder();
  copyFileSync(new URL(`class-${version}.sqlite`, import.meta.url), join(folder, 'class.sqlite'));
  return folder;
}

test.for([1, 2, 3, 4, 5])(
  'a class.sqlite of version %i can store both the practice and the finale ranking',
  async (version) => {
    const { get, save, startFinale } = await classWithPlugins(folderWithVersion(version));
    expect((await get('ranking')).practice).toEqual(NONE);
    const { id } = (await startFinale()).entries.at(-1);
    for (const each of [finale, round]) await save({ round: each, results: { [id]: results[1] } });
    const { practice, finale: saved } = await get('ranking');
    expect(practice).toEqual({ round, results: { [id]: results[1] } });
    expect([saved.round, saved.results]).toEqual([finale, { [id]: { ...results[1], place: 1 } }]);
  },
);

test('migrating a class.sqlite of version 5 keeps its finale, results and code', async () => {
  const { ask, get } = await startClass(folderWithVersion(5));
  const sent = await ask('POST', 'submissions', 'egl1T2pfkN_INu7kQHGI193C', {
    cell: CONTEST_CELL,
    text: 'newer',
  });
  expect(sent.status).toBe(204);
  await ask('PUT', 'ranking', undefined, { round, results: {} });
  const csv = await (await ask('GET', 'participants.csv')).text();
  expect(
    csv
      .replace(/1970[^,]+/g, 'TIME')
      .trim()
      .split('\r\n')
      .slice(1),
  ).toEqual([
    '1,Ada,TIME,goals/kubeconfig/1,TIME,no,Reach prod.,goal,finale,2,27.75,9.25,9.25,9.25,It pays no fines.,no,',
    '1,Ada,TIME,client/robot.ts,,yes,A robot,exercise,finale,2,27.75,9.25,9.25,9.25,It pays no fines.,no,',
    '2,Kim,TIME,,,,,,finale,1,6.75,1.25,2.25,3.25,It pays no fines.,no,',
  ]);
  expect(await get('submissions/2')).toMatchObject({ text: 'Kim’s code' });
  expect(await get('lesson')).toMatchObject({ hiddenSteps: [1], handouts: [{ cell: 'card-1.ts' }] });
});

test('migrating a class.sqlite of version 5 doesn’t turn its practice ranking into a finale', async () => {
  const folder = folderWithVersion(5);
  const database = new DatabaseSync(join(folder, 'class.sqlite'));
  database.prepare("UPDATE settings SET value = ? WHERE name = 'round'").run(JSON.stringify(round));
  database.close();
  expect(await (await startClass(folder)).get('ranking')).toEqual({
    practice: { round, results: { 1: results[1], 2: { bills: results[2].bills } } },
    finale: NONE,
  });
});

test('a class.sqlite of version 4 keeps its results, code, verdicts, tokens and hidden steps', async () => {
  const { ask, get } = await startClass(folderWithVersion(4));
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

test('after kill -9 during saves, the ranking is intact and no acknowledged save is lost', async () => {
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
  const saved = await (await startClass(folder)).get('ranking');
  expect([4, 5, 6, 7, 8, 9].map(rankingOf)).toContainEqual(saved.practice);
});
