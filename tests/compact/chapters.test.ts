/** Tests the plot of the five chapters, their card, and its download. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { unzipSync } from 'fflate';
import { describe, expect, onTestFinished, test } from 'vitest';
import { zipChapterProgram } from '../../src/browser/pages/chapter/download-chapter.ts';
import { shownTabs } from '../../src/browser/widgets/cell/source.ts';
import type { ChapterLog } from '../../src/compact/chapters/chapter-log.ts';
import { CHAPTER_FILES, clusterChapters } from '../../src/explain/chapters/chapters.ts';
import { clusterAt, eventsOfType } from '../../src/explain/chapters/cluster-at.ts';
import { prerenderChapter } from '../../src/generator/programs/chapter-card.ts';
import { buildChapterProgram, runChapter, warmUpEdits } from './run-chapter.ts';

const WELCOME = 'Welcome to nginx!';
const podsIn = (log: ChapterLog) => [...clusterAt(log).pods.values()];
const curlsIn = (log: ChapterLog) => eventsOfType(clusterAt(log), 'curl').map(({ result }) => result);
const sandboxesIn = (log: ChapterLog) => clusterAt(log).runtimes.get('node-1')?.sandboxes ?? [];

/** Runs a chapter without its file, with that file, and with its warm-up. */
const runPlot = (number: number, commands: string[] = []) =>
  Promise.all([
    runChapter(number, { without: true }),
    runChapter(number, { commands }),
    runChapter(number, { commands, warmUps: CHAPTER_FILES.slice(number - 1, number) }),
  ]);

describe('the plot', () => {
  test('run.ts stores a record, and the server drops a forged status', async () => {
    const logs = await runPlot(1);
    expect(logs[0].commands[0]?.printed).toContain("There's no run.ts yet");
    const pending = [{ phase: 'Pending' }];
    expect(logs.map((log) => podsIn(log).map(({ status }) => status))).toEqual([[], pending, pending]);
    expect(logs.map((log) => eventsOfType(clusterAt(log), 'status-dropped').length)).toEqual([0, 0, 1]);
    expect(logs.flatMap(curlsIn)).toEqual(['no-pod', 'no-address', 'no-address']);
  });

  test('admission.ts lets one miner in, and its warm-up stops that one too', async () => {
    const logs = await runPlot(2);
    const teamsIn = (log: ChapterLog) =>
      podsIn(log)
        .map(({ metadata: { name, labels } }) => `${name}=${labels?.['team'] ?? ''}`)
        .join(' ');
    expect(logs.map(teamsIn)).toEqual([
      'nginx= redis=data miner=nobody helper=',
      'nginx=web redis=data helper=web',
      'nginx=web redis=data',
    ]);
    expect(logs.flatMap(curlsIn), 'a failing curl would distract from the task').toEqual([]);
    expect(curlsIn(await runChapter(2, { commands: ['curl nginx'] }))).toEqual(['no-address']);
  });

  test('scheduler.ts places the Pods, and its warm-up sends redis to the SSD', async () => {
    const logs = await runPlot(3);
    expect(logs.map((log) => podsIn(log).map(({ spec }) => spec?.nodeName))).toEqual([
      [undefined, undefined],
      ['node-1', 'node-1'],
      ['node-1', 'node-2'],
    ]);
    expect(logs[2].commands.slice(0, 2).map(({ rows }) => rows.map(({ words }) => words))).toEqual([
      [
        'sends nginx',
        'adds team=web',
        'stores nginx',
        'scheduler sees nginx',
        'scores node-1: 50, node-2: 20, node-3: 30',
        'nginx → node-1',
      ],
      [
        'sends redis',
        'stores redis',
        'scheduler sees redis',
        'scores node-1: 40, node-2: 70, node-3: 30',
        'redis → node-2',
      ],
    ]);
    expect(logs.flatMap(curlsIn)).toEqual(['no-address', 'no-address', 'no-address']);
  });

  test('sync.ts leaves a deleted Pod on its node, and its warm-up removes it', async () => {
    const logs = await runPlot(4);
    expect(logs.map((log) => sandboxesIn(log).map(({ pod }) => pod))).toEqual([
      [],
      ['nginx', 'redis', 'blog'],
      ['nginx', 'redis'],
    ]);
    expect(clusterAt(logs[1]).pods.has('blog')).toBe(false);
    expect(logs.flatMap(curlsIn)).toEqual(['no-address', 'refused', 'refused']);
  });

  test('report.ts starts nginx, and its warm-up restarts it at the same address', async () => {
    const logs = await runPlot(5, ['crash nginx', 'curl nginx']);
    expect(logs.map(curlsIn)).toEqual([['refused'], ['welcome', 'refused'], ['welcome', 'welcome']]);
    expect(logs.map((log) => sandboxesIn(log)[0])).toMatchObject([
      { address: '10.244.1.2', container: 'created', restarts: 0 },
      { address: '10.244.1.2', container: 'exited', restarts: 0 },
      { address: '10.244.1.2', container: 'running', restarts: 1 },
    ]);
  });

  test('one word in admission.ts makes nginx answer from node-2', async () => {
    const log = await runChapter(5, {
      warmUps: ['scheduler.ts'],
      edits: { 'admission.ts': [["'web'", "'data'"]] },
    });
    expect(log.commands.at(-1)).toMatchObject({ printed: WELCOME, rows: [{ words: 'node-2 answers' }] });
  });

  test('nginx answers with all 32 subsets of the warm-ups', async () => {
    for (let subset = 0; subset < 32; subset++) {
      const warmUps = CHAPTER_FILES.filter((_, at) => subset & (1 << at));
      const { commands, bug } = await runChapter(5, { warmUps });
      expect([commands.at(-1)?.printed, bug], warmUps.join()).toEqual([WELCOME, undefined]);
    }
  });
});

test.each(clusterChapters)('the card of chapter $number shows and runs the files so far', async (chapter) => {
  const { source, without, log } = await prerenderChapter(chapter);
  expect(shownTabs(source, source.original)).toEqual(CHAPTER_FILES.slice(0, chapter.number));
  expect([without.fileCount, log.fileCount]).toEqual([chapter.number - 1, chapter.number]);
  expect(log.commands.flatMap(({ note }) => note ?? [])).toEqual([]);
  for (const [anchor] of warmUpEdits[chapter.file]) expect(source.original.split(anchor)).toHaveLength(2);
});

test('a syntax error in a later file affects neither an earlier chapter nor the run without that file', async () => {
  const edits = { 'scheduler.ts': [['return points', 'return (']] } as const;
  await expect(runChapter(3, { edits })).rejects.toThrow('scheduler.ts');
  expect(await runChapter(2, { edits })).toEqual(await runChapter(2));
  expect(await runChapter(3, { edits, without: true })).toEqual(await runChapter(3, { without: true }));
});

test('the download runs in Node.js, with the reader’s edits and commands', () => {
  const folder = mkdtempSync(join(tmpdir(), 'one-pod-chapters-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const program = buildChapterProgram(5, { warmUps: CHAPTER_FILES, commands: ['crash nginx', 'k get pods'] });
  const engine = new URL('../../packages/simulator/src/index.ts', import.meta.url);
  const files = {
    ...unzipSync(zipChapterProgram(program)),
    // The engine's source stands in for the installed package.
    'node_modules/one-pod/package.json': '{ "type": "module", "exports": "./index.js" }',
    'node_modules/one-pod/index.js': `export * from '${engine}';`,
  };
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
  const output = execFileSync(process.execPath, ['cluster/main.ts'], { cwd: folder, encoding: 'utf8' });
  expect(output).toContain(WELCOME);
  expect(output).toMatch(/nginx +Running +1 +node-1\nredis +Running +0 +node-2/);
});
