/** Checks the chapters' passages, guesses and tasks against real runs. */
import { describe, expect, test } from 'vitest';
import { quoteCause } from '../../../src/explain/chapters/cause.ts';
import {
  CHAPTER_FILES,
  type ChapterFile,
  chapterOfFile,
  clusterChapters,
  taskWithId,
} from '../../../src/explain/chapters/chapters.ts';
import { logUntil, rowsOf } from '../../../src/explain/chapters/cluster-at.ts';
import type { Edit } from '../../../src/explain/chapters/definitions/definition.ts';
import { applyEdits, type ChapterFiles, editedFiles, filesIn } from '../../../src/explain/chapters/files.ts';
import { judgeGuess } from '../../../src/explain/chapters/guesses.ts';
import { findStop } from '../../../src/explain/chapters/stops.ts';
import { doesTask } from '../../../src/explain/chapters/tasks.ts';
import { runGuess, runOpening, runWalk, type Workspace } from '../../../src/explain/chapters/text-runs.ts';
import { runTrip } from '../../../src/explain/chapters/trip.ts';
import { readChapterText } from '../../../src/generator/content/chapter-text.ts';
import { readChapterCard } from '../../../src/generator/programs/chapter-card.ts';
import { runChapter, warmUpEdits } from '../../compact/run-chapter.ts';

type Edits = Partial<Record<ChapterFile, readonly Edit[]>>;

function openChapter(file: ChapterFile, edits: Edits): Workspace {
  const chapter = chapterOfFile(file);
  const book = filesIn(readChapterCard(chapter).original, chapter.number);
  const own = Object.fromEntries(
    CHAPTER_FILES.slice(0, chapter.number).map((each) => [
      each,
      applyEdits(book[each] ?? '', edits[each] ?? []),
    ]),
  );
  const run = (files: ChapterFiles, commands: readonly string[] = []) => {
    const whole = editedFiles(files, book).map((each) => [each, [[book[each], files[each]]]]);
    const changes = { commands, edits: Object.fromEntries(whole), without: !(file in files) };
    return runChapter(chapter.number, changes).catch(() => undefined);
  };
  return { file, book, own, run };
}

function defined<Value>(value: Value | undefined): Value {
  expect(value).toBeDefined();
  return value as Value;
}

const ALL_TASKS: Edits = Object.fromEntries(
  CHAPTER_FILES.map((file) => [
    file,
    clusterChapters
      .flatMap(({ tasks }) => tasks)
      .filter((task) => task.file === file)
      .flatMap(({ edits }) => edits),
  ]),
);

/** The entry of the log at which each passage rests, and what happens in the guess. */
const EXPECTED: Record<ChapterFile, { entries: string[]; guess: RegExp }> = {
  'run.ts': { entries: ['', 'stores nginx', 'no address'], guess: /taken.* 1 Pod/ },
  'admission.ts': { entries: ['adds team=web', 'rejects miner', 'stores helper'], guess: /rejected/ },
  'scheduler.ts': {
    entries: ['sees nginx', 'node-1: 50', 'nginx → node-1', 'redis → node-1'],
    guess: /blog gets node-\d, and shop gets node-\d/,
  },
  'sync.ts': {
    entries: [
      'sees nginx',
      'sandbox for nginx',
      'pulls image nginx',
      'container for nginx',
      'ContainerCreating',
      'blog deleted',
    ],
    guess: /node-1, node-2 and node-3/,
  },
  'report.ts': {
    entries: ['starts nginx', 'reports Running', 'reports Running'],
    guess: /ContainerCreating.* the page/,
  },
};

describe.each<[string, Edits]>([
  ['the book’s files', {}],
  ['all warm-ups', warmUpEdits],
  ['all tasks', ALL_TASKS],
])('with %s', (_, edits) => {
  test.each(clusterChapters)(
    'each passage of chapter $number rests at the event that its lines cause',
    async (chapter) => {
      const workspace = openChapter(chapter.file, edits);
      const { log, files, note } = await runWalk(workspace);
      expect(note).toBeUndefined();
      expect(files).toEqual({ ...workspace.own, [chapter.file]: workspace.book[chapter.file] });
      const entries = readChapterText(chapter).passages.map(({ stop, quote }) => {
        const { to } = defined(findStop(defined(log), defined(chapter.stops[stop])));
        const row = rowsOf(defined(log))[to - 1];
        if (row && quote) expect(quote.code).toContain(defined(quoteCause(row, files)?.lines[0]).text.trim());
        return row?.words ?? '';
      });
      expect(entries).toEqual(EXPECTED[chapter.file].entries.map((words) => expect.stringContaining(words)));
    },
  );

  test.each(clusterChapters)('the guess of chapter $number comes out as its answer says', async (chapter) => {
    const { log, note } = await runGuess(openChapter(chapter.file, edits));
    expect([note, log?.bug]).toEqual([undefined, undefined]);
    expect(judgeGuess(defined(log), chapter.guess)).toEqual({
      agrees: true,
      summary: expect.stringMatching(EXPECTED[chapter.file].guess),
    });
    const { options, answer } = readChapterText(chapter).guess;
    expect(options).toContain(answer);
  });
});

test.each<[string, Edit]>([
  ['rejects nginx', ["team: 'web'", "team: 'ops'"]],
  ['has a syntax error', ['const { team }', 'const { team']],
])('the walk only replaces the earlier file that %s, and names it', async (_, edit) => {
  const { edited, note } = await runWalk(openChapter('sync.ts', { ...warmUpEdits, 'admission.ts': [edit] }));
  expect(edited).toEqual(['run.ts', 'scheduler.ts']);
  expect(note).toContain('your `admission.ts`,');
});

test.each<[ChapterFile, ChapterFile, Edit]>([
  ['admission.ts', 'run.ts', ['{ name, labels }', "{ name, labels: { team: 'web', ...labels } }"]],
  ['scheduler.ts', 'run.ts', ['spec: {', "spec: { nodeName: 'node-2',"]],
  ['sync.ts', 'scheduler.ts', ['node.room > 0', 'false']],
  ['sync.ts', 'run.ts', ['spec: {', "spec: { nodeName: 'node-2',"]],
  ['report.ts', 'sync.ts', ['runtime.createContainer(pod);', '']],
])('the opening before %s replaces the reader’s %s if that contradicts it', async (file, earlier, edit) => {
  expect((await runOpening(openChapter(file, warmUpEdits))).note).toBeUndefined();
  const { edited, note } = await runOpening(openChapter(file, { [earlier]: [edit] }));
  expect(edited).toEqual([]);
  expect(note).toContain(`your \`${earlier}\``);
});

test.each<[ChapterFile, Edit, string]>([
  ['run.ts', ['{ name, labels }', "{ name: name + (await api.list('/pods')).length, labels }"], 'has 2 Pods'],
  ['admission.ts', ["team !== 'web' && ", 'false && '], 'accepted, and nginx has `team=nobody`'],
  ['scheduler.ts', ['node.room > 0', 'node.room > 3'], 'blog gets no node'],
  ['sync.ts', ['const reason', 'if (pod.spec.nodeName !== node) return;\nconst reason'], 'on node-1.'],
  ['report.ts', ['runtime.startContainer(pod)', 'return'], 'no page'],
])(
  'a guess that comes out differently on the reader’s %s says what happened',
  async (file, edit, summary) => {
    const { log } = await runGuess(openChapter(file, { [file]: [edit] }));
    expect(judgeGuess(defined(log), chapterOfFile(file).guess)).toEqual({
      agrees: false,
      summary: expect.stringContaining(summary),
    });
  },
);

test('a guess whose change doesn’t fit the reader’s file uses the book’s, and says so', async () => {
  const { log, note } = await runGuess(
    openChapter('report.ts', { 'report.ts': [['state !== ', 'state != ']] }),
  );
  expect(note).toContain('doesn’t fit your `report.ts`');
  expect(judgeGuess(defined(log), chapterOfFile('report.ts').guess).agrees).toBe(true);
});

test('chapter 1 doesn’t say that nginx is still Pending after a PUT to its status', async () => {
  const put = "await api.send('PUT', '/namespaces/default/pods/nginx/status', pod);\n  return `";
  const log = await runChapter(1, { warmUps: ['run.ts'], edits: { 'run.ts': [['return `', put]] } });
  expect(log.commands[1]?.printed).toContain('Running');
  expect(doesTask(taskWithId('chapter-1'), log)).toBe(false);
});

test('chapter 5’s task stays done after nginx crashes under a stopped kubelet', async () => {
  const log = await runChapter(5, {
    warmUps: ['report.ts'],
    commands: ['crash nginx', 'stop kubelet', 'crash nginx'],
  });
  expect(doesTask(taskWithId('chapter-5'), log)).toBe(true);
});

test('the log at a moment has no later entry or answer', async () => {
  const { commands } = logUntil(await runChapter(3), 2);
  expect(commands.map(({ printed, rows }) => [printed, rows.length])).toEqual([['', 2]]);
});

describe('the trip', () => {
  const follow = async (edits: Edits) => {
    const { rows, note } = await runTrip(openChapter('report.ts', edits));
    expect(rows.map(({ file }) => file)).toEqual(CHAPTER_FILES);
    const texts = rows.map(({ contribution, lines }) =>
      [contribution, ...lines.map(({ text }) => text.trim())].join(' | '),
    );
    return { rows, note, texts };
  };
  const BOOK = [
    "sends nginx to the API server | await api.send('POST', '/namespaces/default/pods', pod);",
    "adds team=web, and lets it in | pod.metadata.labels = { team: 'web', ...pod.metadata.labels };",
    'chooses node-1, with 50 points | let points = 10 * node.room;',
    'builds its container on node-1 | runtime.createContainer(pod);',
    "starts it, and reports that it runs | if (state === 'created') runtime.startContainer(pod);",
  ];

  test.each<[string, Edits]>([
    ['the book’s files', {}],
    ['the warm-ups, which do nothing to nginx', warmUpEdits],
  ])('has the book’s lines with %s', async (_, edits) => {
    expect(await follow(edits)).toMatchObject({ texts: BOOK, note: undefined });
  });

  test.each<[string, Edits, number, RegExp]>([
    ['a label', ALL_TASKS, 1, /^adds team=data, and lets it in \| [^|]*team: 'data'[^|]*$/],
    ['a bonus', ALL_TASKS, 2, /^chooses node-2, with 70 points \| const isData[^|]*\| [^|]*points \+= 50;/],
    [
      'a filter',
      { 'scheduler.ts': [['node.room > 0', 'node.room < 5']] },
      2,
      /node-3, with 30 points \| return node.room < 5;$/,
    ],
    [
      'a binding that ignores the scores',
      { 'scheduler.ts': [['bind(pod, node)', "bind(pod, { name: 'node-3' })"]] },
      2,
      /^assigns it to node-3 \| .*api.bind/,
    ],
    [
      'a mutate that changes nothing',
      { 'run.ts': [['name, labels }', "name, labels: { team: 'web' } }"]] },
      1,
      /^lets it in as it is$/,
    ],
  ])('follows the reader’s files with %s', async (_, edits, at, text) => {
    const { texts, note } = await follow(edits);
    expect([texts[at], note]).toEqual([expect.stringMatching(text), undefined]);
  });

  test.each<[string, ChapterFile, Edit, string]>([
    [
      'renames nginx',
      'run.ts',
      ['{ name, labels }', "{ name: name + '-1', labels }"],
      'sends no Pod called nginx',
    ],
    [
      'sets a nodeName',
      'run.ts',
      ['spec: { ', "spec: { nodeName: 'node-3', "],
      '`scheduler.ts` doesn’t choose',
    ],
    [
      'renames nginx',
      'admission.ts',
      ['// This is', "pod.metadata.name += '-1'; //"],
      'no Pod called nginx is stored',
    ],
    ['rejects nginx', 'admission.ts', ["team: 'web'", "team: 'ops'"], 'no Pod called nginx is stored'],
    ['finds no node', 'scheduler.ts', ['node.room > 0', 'false'], '`scheduler.ts` doesn’t choose'],
    ['doesn’t compile', 'scheduler.ts', ['let points', 'let points ('], 'the run has an error'],
    [
      'builds no container',
      'sync.ts',
      ['runtime.createContainer(pod);', 'void 0;'],
      '`sync.ts` doesn’t build',
    ],
    ['never reports', 'report.ts', ["state !== 'created'", 'false'], '`report.ts` doesn’t both'],
  ])('replaces a file that %s (%s), says why, and keeps its lines', async (_, file, edit, reason) => {
    const { rows, texts, note } = await follow({ ...warmUpEdits, [file]: [edit] });
    expect(texts).toEqual(BOOK);
    expect(note).toContain(reason);
    expect(note).toContain(`the book’s \`${file}\`.`);
    expect(rows.filter(({ isReplaced }) => isReplaced)).toMatchObject([
      { file, written: [{ text: expect.stringContaining(edit[1]) }] },
    ]);
  });
});
