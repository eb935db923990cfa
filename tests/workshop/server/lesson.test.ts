/**
 * Tests how the class server handles the instructor's own mysteries (troubleshooting exercises), their choice
 * of what to hide, and databases with older schemas.
 */
import { copyFileSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { describe, expect, test, vi } from 'vitest';
import { parseMystery } from '../../../src/extras/mysteries/core/parse.ts';
import { playtestMystery } from '../../../src/extras/mysteries/core/playtest.ts';
import { buildVariant } from '../../../src/extras/mysteries/core/variant.ts';
import { FILES_MAX, MysteryFolder } from '../../../src/workshop/server/mystery-folder.ts';
import { migrate } from '../../../src/workshop/server/schema.ts';
import type { Files } from '../../cli/running-service.ts';
import { readExampleMystery } from './small-book.ts';
import { newFolder, startClass } from './started-class.ts';

const shop = readExampleMystery('docs/class.md');
const titled = (title: string): string => shop.replace('The shop never starts', title);
const broken = shop.replace('ready: 1', 'ready: soon');

test('the example mystery in docs/class.md starts unsolved and is solved by its fix', async () => {
  const parsed = parseMystery(shop);
  if ('problems' in parsed) throw new Error(JSON.stringify(parsed.problems));
  expect((await playtestMystery(buildVariant(parsed.mystery, 1))).flaws).toEqual([]);
});

describe('the folder of mysteries', () => {
  test('is watched while the class runs, and each change is reported once', { tags: ['slow'] }, async () => {
    const folder = newFolder();
    const { mysteries, get, ask } = await startClass(folder);
    const lines: string[] = [];
    await mysteries.watch((line) => lines.push(line));
    const file = join(folder, 'mysteries/shop.yaml');
    const messagesAfter = async (change: () => void): Promise<string[]> => {
      change();
      await vi.waitFor(() => expect(lines).not.toEqual([]), 30_000);
      return lines.splice(0);
    };
    mkdirSync(join(folder, 'mysteries'));
    expect(await messagesAfter(() => writeFileSync(file, shop))).toEqual([
      'mysteries/shop.yaml is ready: The shop never starts',
    ]);
    const lesson = await get('lesson', '');
    expect(lesson.mysteries).toMatchObject([{ id: 'shop', title: 'The shop never starts' }]);

    const [message = ''] = await messagesAfter(() => writeFileSync(file, broken));
    expect(message).toMatch(/^mysteries\/shop\.yaml:9:5: .*\n.*last version that worked/);
    expect((await get('plan')).problems).toEqual(message.split('\n'));
    expect(await get('lesson', '')).toEqual(lesson);
    expect(await (await ask('GET', 'mysteries/shop', '')).text()).toBe(shop);

    await messagesAfter(() => writeFileSync(file, titled('Closed')));
    expect(await get('plan')).toMatchObject({ problems: [], own: [{ title: 'Closed' }] });
    expect((await get('lesson', '')).mysteries[0].version).not.toBe(lesson.mysteries[0].version);

    expect(await messagesAfter(() => rmSync(file))).toEqual([
      'mysteries/shop.yaml is no longer in the class.',
    ]);
    expect((await ask('GET', 'mysteries/shop', '')).status).toBe(404);
  });

  async function read(files: Files): Promise<MysteryFolder> {
    const folder = new MysteryFolder(newFolder(files), ['forbidden']);
    await folder.refresh();
    return folder;
  }

  test.each([
    ['a.yaml', broken, /^mysteries\/a\.yaml:9:5: /],
    ['a.yaml', '', /a\.yaml:1:1: This file is empty/],
    ['a.yaml', shop.padEnd(70_000, '#'), /too large/],
    ['a.yaml', shop.padEnd(3_000_000, '#'), /too large/],
    ['a.yaml/b', shop, /isn’t a file/],
    ['My Mystery.yaml', shop, /Rename this file. Use/],
    ['a.yaml.txt', shop, /end with \.yaml/],
    ['day1/inner.yaml', shop, /^mysteries\/day1\/inner\.yaml: The class doesn’t read subfolders/],
    ['typo.yalm', shop, /^mysteries\/typo\.yalm: .*end with \.yaml/],
    ['plain.txt', shop, /^mysteries\/plain\.txt: .*end with \.yaml/],
    ['plain', shop, /^mysteries\/plain: .*end with \.yaml/],
    ['forbidden.yaml', shop, /The book has a mystery with the same name/],
    ['shop.yml', shop, /shop\.yaml has the same name/],
  ])(
    'reports the invalid file %s (case %#), and still loads the valid one',
    async (name, content, problem) => {
      const { all, problems } = await read({
        [name]: content,
        'shop.yaml': shop,
        '._shop.yaml': '\0',
        'shop.yaml~': shop,
        'README.md': 'Our mysteries',
        notes: '',
      });
      expect(all.map(({ id }) => id)).toEqual(['shop']);
      expect(problems).toEqual([expect.stringMatching(problem)]);
    },
  );

  test('accepts a file that Windows saved as UTF-16', async () => {
    const { all } = await read({ 'a.yml': Buffer.from(`\uFEFF${shop.replaceAll('\n', '\r\n')}`, 'utf16le') });
    expect(all).toMatchObject([{ id: 'a', text: shop }]);
  });

  test('loads at most FILES_MAX files, and reports the rest', async () => {
    const names = Array.from({ length: FILES_MAX + 2 }, (_, index) => `${100 + index}.yaml`);
    const { all, problems } = await read(Object.fromEntries(names.map((name) => [name, shop])));
    expect(all).toHaveLength(FILES_MAX);
    expect(problems).toEqual([expect.stringContaining('mysteries/150.yaml and those after it are left out')]);
  });

  test('never sends a file’s control characters to the terminal', async () => {
    const folder = await read({ 'a.yaml': titled('"a\\e[2Jb"'), 'b.yaml': `${shop}"\\e[2J": 1\n` });
    const lines: string[] = [];
    await folder.watch((line) => lines.push(line));
    folder.stop();
    expect(lines).toHaveLength(2);
    expect(lines.join('')).not.toContain('\u001b');
  });
});

test('only the instructor can hide steps and mysteries, and that survives "Delete all" and a restart', async () => {
  const folder = newFolder({ 'mysteries/shop.yaml': shop, 'mysteries/later.yaml': shop });
  const first = await startClass(folder);
  const choice = { hiddenSteps: [2], hiddenMysteries: ['forbidden', 'later'] };
  const token = await first.enter('Ada');
  expect((await first.ask('PUT', 'choice', token, choice)).status).toBe(401);
  expect((await first.ask('GET', 'plan', token)).status).toBe(401);
  expect((await first.ask('PUT', 'choice', first.key, { ...choice, hiddenSteps: 2 })).status).toBe(400);
  await first.ask('PUT', 'choice', first.key, { ...choice, hiddenSteps: [2, 99, 'x'] });
  await first.ask('DELETE', 'participants');
  await first.stop();

  const { get, ask } = await startClass(folder);
  expect(await get('lesson', '')).toMatchObject({ ...choice, mysteries: [{ id: 'shop' }] });
  expect((await ask('GET', 'mysteries/later', '')).status).toBe(404);
  expect((await get('plan')).own).toHaveLength(2);
});

test('the results and the CSV say who used the solution, and a formula in a title is escaped', async () => {
  const { ask, get, enter } = await startClass(newFolder({ 'mysteries/shop.yaml': titled('=1+1') }));
  const token = await enter('Ada');
  await ask('PUT', 'solved', token, {
    cells: ['client/robot.ts', 'mysteries/shop', 'mysteries/unknown'],
    usedSolutions: ['mysteries/shop', 'gate/forbidden.ts', 'mysteries/unknown'],
  });
  // A later request can't undo having used a solution.
  await ask('PUT', 'solved', token, { cells: [] });
  expect(await get('participants')).toMatchObject([
    { usedSolutions: ['gate/forbidden.ts', 'mysteries/shop'] },
  ]);
  const csv = await (await ask('GET', 'participants.csv')).text();
  expect(csv.replace(/\d{4}-[^,]+Z/g, 'TIME').split('\r\n')).toEqual([
    'number,name,joined,exercise,solved,used_solution,title,kind,stuck',
    '1,Ada,TIME,client/robot.ts,TIME,no,A robot,exercise,',
    `1,Ada,TIME,mysteries/shop,TIME,yes,"'=1+1",mystery,`,
    '1,Ada,TIME,gate/forbidden.ts,,yes,Forbidden,mystery,',
    '',
  ]);
});

test('migrating a class.sqlite of version 1 keeps its participants, tokens and solved mysteries', async () => {
  const folder = newFolder();
  const file = join(folder, 'class.sqlite');
  copyFileSync(new URL('class-1.sqlite', import.meta.url), file);
  const old = ['first-breath/never-up.ts', 'first-breath/not-ready.ts', 'gate/forbidden.ts'];
  for (const usedSolutions of [[], ['mysteries/no-answer']]) {
    const { ask, get, stop } = await startClass(folder);
    expect(await get('participants')).toEqual([
      {
        number: 1,
        name: 'Ada',
        joined: 1_000,
        solved: old.map((cell) => ({ cell, at: 2_000 })),
        usedSolutions,
      },
      {
        number: 2,
        name: '',
        joined: 3_000,
        solved: [{ cell: 'client/robot.ts', at: 4_000 }],
        usedSolutions: [],
      },
    ]);
    expect(await (await ask('GET', 'participants.csv')).text()).toContain('02.000Z,no,Forbidden');
    const results = { cells: old, usedSolutions: ['mysteries/no-answer'] };
    expect((await ask('PUT', 'solved', 'HZm3zvIFqmmarSv0tQrLtEFF', results)).status).toBe(204);
    await stop();
  }
  const database = new DatabaseSync(file);
  expect(database.prepare('PRAGMA user_version').get()).toEqual({ user_version: 11 });
  database.close();
});

test('a class that a newer version saved is refused', () => {
  const database = new DatabaseSync(':memory:');
  database.exec('PRAGMA user_version = 1000');
  expect(() => migrate(database)).toThrow('A newer version of One Pod saved this class');
});

test('a result is saved even if its mystery’s file is invalid, and the response lists missing mysteries', async () => {
  const { ask, get, enter } = await startClass(newFolder({ 'mysteries/shop.yaml': broken }));
  const token = await enter('Ada');
  expect((await ask('PUT', 'solved', token, { cells: ['mysteries/shop'] })).status).toBe(204);
  const answer = await ask('PUT', 'solved', token, {
    cells: ['mysteries/shop', 'mysteries/gone', 'linked-mysteries/1a'],
  });
  expect([answer.status, await answer.json()]).toEqual([202, { missing: ['gone'] }]);
  expect((await get('participants'))[0].solved).toEqual([{ cell: 'mysteries/shop', at: expect.any(Number) }]);
});

test('a class.sqlite of version 2 keeps its results, tokens and hidden steps, and accepts submissions', async () => {
  const folder = newFolder();
  copyFileSync(new URL('class-2.sqlite', import.meta.url), join(folder, 'class.sqlite'));
  const { ask, get } = await startClass(folder);
  expect(await get('participants')).toEqual([
    {
      number: 1,
      name: 'Ada',
      joined: 1_000,
      solved: [{ cell: 'client/robot.ts', at: 2_000 }],
      usedSolutions: ['mysteries/no-answer'],
    },
  ]);
  expect(await get('lesson')).toMatchObject({ hiddenSteps: [1], hiddenMysteries: ['forbidden'] });
  await ask('POST', 'submissions', 'Nq8RVMUF9hVA09GtorYvnWlF', { cell: 'card-0.ts', text: 'code' });
  expect(await get('submissions')).toMatchObject([{ name: 'Ada' }]);
});

test('a class.sqlite of version 3 keeps its submissions and handouts, and accepts verdicts', async () => {
  const folder = newFolder();
  copyFileSync(new URL('class-3.sqlite', import.meta.url), join(folder, 'class.sqlite'));
  const { ask, get } = await startClass(folder);
  expect((await (await ask('GET', 'participants.csv')).text()).split('\r\n')).toEqual([
    'number,name,joined,exercise,solved,used_solution,title,kind,stuck',
    '1,Ada,1970-01-01T00:00:01.000Z,goals/kubeconfig/1,1970-01-01T00:00:02.000Z,no,Reach prod.,goal,',
    '1,Ada,1970-01-01T00:00:01.000Z,client/robot.ts,,yes,A robot,exercise,',
    '',
  ]);
  expect(await get('lesson')).toMatchObject({ hiddenSteps: [1], handouts: [{ cell: 'card-1.ts' }] });
  expect(await get('handouts/1')).toMatchObject({ text: 'a starter', at: 4_000 });
  expect(await get('submissions/1')).toMatchObject({
    name: 'Ada',
    text: 'Ada’s code',
    at: 3_000,
    verdict: '',
  });
  await ask('POST', 'submissions', '5IOdylAzPKd_Py_U5dFVfqdy', {
    cell: 'card-0.ts',
    text: 'code',
    verdict: 'Close.',
  });
  expect(await get('submissions')).toMatchObject([{ id: 2, verdict: 'Close.' }]);
});

test('an instructor’s mystery accepts a request for help, and its task has what the slides need', async () => {
  const { ask, get, enter, key } = await startClass(newFolder({ 'mysteries/shop.yaml': titled('The shop') }));
  const token = await enter('Ada');
  const request = {
    cell: 'mysteries/shop',
    task: 'mysteries/shop',
    text: 'kubectl get pods',
    purpose: 'help',
  };
  expect((await ask('POST', 'submissions', token, request)).status).toBe(204);
  expect((await ask('POST', 'submissions', token, { ...request, cell: 'mysteries/other' })).status).toBe(400);
  expect((await ask('POST', 'handouts', key, request)).status).toBe(400);
  await ask('PUT', 'solved', token, { cells: ['mysteries/shop'] });
  expect(await get('submissions')).toMatchObject([
    { task: 'mysteries/shop', purpose: 'help', isOutdated: true },
  ]);
  expect((await get('plan')).own[0].task).toMatchObject({
    mystery: { seed: 1, symptom: ['kubectl get pods'] },
    explanation: expect.stringContaining('typo'),
  });
});

test('the results CSV lists solved goals and questions', async () => {
  const { ask, enter } = await startClass(newFolder());
  await ask('PUT', 'solved', await enter('Ada'), {
    cells: ['goals/kubeconfig/1', 'questions/1-client/typo'],
  });
  expect(await (await ask('GET', 'participants.csv')).text()).toMatch(
    /no,Reach prod\.,goal,,\r\n.*no,Who noticed\?,question,,no\r\n$/,
  );
});
