import { expect, test } from 'vitest';
import { readCause } from '../../../src/explain/chapters/cause.ts';
import { CHAPTER_FILES } from '../../../src/explain/chapters/chapters.ts';
import { rowsOf } from '../../../src/explain/chapters/cluster-at.ts';
import { CHAPTERS_FOLDER } from '../../../src/explain/chapters/program.ts';
import { buildChapterProgram, type ChapterChanges, runChapter } from '../../compact/run-chapter.ts';

/** Runs a chapter, and returns the file and the code that caused each row, by the row's words. */
async function quoteCauses(
  changes: ChapterChanges,
  chapter = 5,
): Promise<Record<string, string | undefined>> {
  const program = buildChapterProgram(chapter, changes);
  const files = Object.fromEntries(
    CHAPTER_FILES.map((file) => [file, program.files[`${CHAPTERS_FOLDER}/${file}`] ?? '']),
  );
  return Object.fromEntries(
    rowsOf(await runChapter(chapter, changes)).map((row) => {
      const { file, lines } = readCause(row, files) ?? {};
      const code = file && lines && files[file]?.split('\n').slice(lines.from - 1, lines.to);
      return [row.words, code ? `${file}: ${code.map((line) => line.trim()).join(' ')}` : file];
    }),
  );
}

test('each event names its lines, also after lines are added to each file', async () => {
  const commands = [
    'k run miner --image miner',
    'k run Big --image nginx',
    'k delete pod redis',
    'crash nginx',
  ];
  const changes = { warmUps: CHAPTER_FILES, commands };
  const causes = await quoteCauses(changes);
  const post = /^run.ts: await api.send\('POST'.*pod\);$/;
  const watch = /^sync.ts: api.watch\(.*}\); }\);$/;
  for (const [words, code] of Object.entries({
    'sends nginx': post,
    'adds team=web': /^admission.ts: pod.metadata.labels = .*;$/,
    'stores nginx': post,
    'rejects Big': post,
    'rejects miner': /^admission.ts: throw .*'no mining here'\);$/,
    'scheduler sees nginx': /^scheduler.ts: api.watch\('\/pods[^;]*;$/,
    'scores node-1: 50, node-2: 20, node-3: 30': /^scheduler.ts: let points.*return points;$/,
    'nginx → node-1': /^scheduler.ts: if \(node\) await api.bind\(pod, node\);$/,
    'node-1 sees nginx': watch,
    'sandbox for nginx': /^sync.ts: if .*runSandbox\(pod\);$/,
    'pulls image nginx': /^sync.ts: const .*pullImage\(pod\);$/,
    'container for redis': /^sync.ts: runtime.createContainer\(pod\);$/,
    'reports ContainerCreating': /^sync.ts: await api.updateStatus[^;]*}\);$/,
    'starts nginx': /^report.ts: if .*startContainer\(pod\);$/,
    'reports Running': /^report.ts: await api.updateStatus[^;]*}\);$/,
    'node-2 sees redis deleted': watch,
    'removes redis': /^sync.ts: runtime.removePod\(pod\);$/,
    'container for nginx': /^report.ts: if .*createContainer\(pod\);$/,
  }))
    expect(causes[words], words).toMatch(code);
  expect((await quoteCauses({ warmUps: ['run.ts'] }, 1))['drops the status']).toMatch(post);
  for (const words of ['node-1 answers', 'deletes redis', 'nginx exits'])
    expect(causes).toHaveProperty([words], undefined);

  const added = "// function score( {\ninterface Added {\n  a: 1;\n}\nconst added = [/[('{]/, `\n(`];\n";
  const edits = Object.fromEntries(
    CHAPTER_FILES.map((file, at) => [file, [['/**', `${added}${'\n'.repeat(at)}/**`]]]),
  );
  expect(await quoteCauses({ ...changes, edits })).toEqual(causes);
});

test('filter is the cause if no node fits', async () => {
  const causes = await quoteCauses({ edits: { 'scheduler.ts': [['node.room > 0', 'false']] } });
  expect(causes['no node fits nginx']).toBe('scheduler.ts: return false;');
});

const row = { column: 0, words: '', file: 'scheduler.ts' };

test.each([
  ['function score(\n  { a }: Pod,\n): number {\n  // }\n  return 1;\n}', 5, 5],
  ['\uFEFFconst score = (a) => {\r\n  if (a) {}\r\n  return 1;\r\n};', 2, 3],
  ['export const score: (a: Pod) => number = (a) =>\n  a\n    ? 1\n    : 2\nnext()', 2, 4],
  ['function a() {\n  const score = 1;\n}\nlet score = function () {\n  return 1;\n};', 5, 5],
  ['const score = () => 1;\nnext();', 1, 1],
])('the body of score in %j is lines %i to %i', (code, from, to) => {
  expect(readCause({ ...row, functionName: 'score' }, { [row.file]: code })?.lines).toEqual({ from, to });
});

test.each([
  ['await api\n  .bind(pod)\n  .then(a)\nnext()', 1, 3],
  ['await Promise.all([\n  api.bind(pod),\n]);\n\n// a\nnext();', 1, 3],
  ['a();\nif (runtime.pullImage(pod)) {\n  b();\n}', 2, 2],
  ['a(() => {\n  api.bind(pod)\n});', 2, 2],
])('the statement at line 2 of %j is lines %i to %i', (code, from, to) => {
  expect(readCause({ ...row, line: 2 }, { [row.file]: code })?.lines).toEqual({ from, to });
});

test('a row without a line, or with a line that is gone, names its file', () => {
  for (const line of [undefined, 9]) expect(readCause({ ...row, line }, {})).toEqual({ file: row.file });
});
