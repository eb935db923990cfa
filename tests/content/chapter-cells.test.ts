// @module-tag slow
/** Tests the chapters' retired cells, which links and saved work still open. */
import { describe, expect, test } from 'vitest';
import { editedPath } from '../../src/browser/widgets/cell/source.ts';
import { contentIndex } from '../../src/generator/content/content-index.ts';
import { type Edit, withEdits } from '../../src/generator/content/mdx/mdx-cells.ts';
import { fileOfCell, readCard, readCardText } from '../../src/generator/programs/card-files.ts';
import { isChapterCell } from '../../src/generator/programs/small.ts';
import { withFile } from '../../src/runtime/card-text.ts';
import { runAsBuilt } from './run-cell.ts';

const cells = [...contentIndex().cells.values()].filter(({ file }) => isChapterCell(file));
const RUN = 'kubectl run nginx --image nginx';
const START = ['start scheduler', 'start kubelet node-1'];

/** Runs a chapter's cell, and returns its output with runs of spaces collapsed, or its error message. */
async function outputOf(name: string, commands?: readonly string[], edit?: Edit): Promise<string> {
  const key = `chapters/${name}.ts`;
  const edited = withEdits(key, readCardText(key), edit ? [edit] : []);
  const yaml = commands?.map((command) => `- ${command}`).join('\n');
  const text = yaml ? withFile(edited, 'commands.yaml', yaml) : edited;
  const { shown, error } = await runAsBuilt(`content/cells/${fileOfCell(key)}`, text);
  return error?.message ?? shown.join('\n').replace(/ +/g, ' ');
}

test('each of the five phases keeps its retired cell', () => {
  // Saved work and links refer to these keys.
  expect(cells.map(({ path, file }) => [path, file])).toEqual([
    ['1-client/', 'chapters/run.ts'],
    ['2-gate/', 'chapters/admission.ts'],
    ['3-handoff/', 'chapters/scheduler.ts'],
    ['4-node/', 'chapters/sync.ts'],
    ['5-first-breath/', 'chapters/report.ts'],
  ]);
});

test.each(['admission', 'scheduler'])('the %s cell shares the course’s files, but not its key', (name) => {
  const [inChapter, inCourse] = [readCard(`chapters/${name}.ts`), readCard(`small/${name}.ts`)];
  expect(inChapter.original).toBe(inCourse.original);
  expect(editedPath(inChapter)).toBe(editedPath(inCourse));
  expect(inChapter.key).not.toBe(inCourse.key);
});

describe('run.ts', () => {
  test('prints the API server’s refusal of a second nginx', async () => {
    expect(await outputOf('run', [RUN, RUN])).toContain('Error from server (AlreadyExists)');
  });

  test('says that it takes no other flags, and stores nothing', async () => {
    const output = await outputOf('run', [`${RUN} --port 80`, 'kubectl get pods']);
    expect(output).toMatch(/only takes a name and an image.*No resources found/s);
  });
});

describe('the kubelet', () => {
  test('finds a Pod that was created before it started', async () => {
    const output = await outputOf('sync', ['start scheduler', RUN, 'start kubelet node-1', 'ask runtime']);
    expect(output).toMatch(/nginx: sandbox at [\d.]+, container created/);
  });

  test('pulls an image once for two Pods, and removes a deleted Pod', async () => {
    const second = 'kubectl run second --image nginx';
    const commands = [...START, RUN, second, 'kubectl delete pod nginx', 'ask runtime'];
    const output = await outputOf('sync', commands);
    expect(output.match(/pulls image/g)).toHaveLength(1);
    expect(output.match(/^\w+(?=: sandbox at)/gm)).toEqual(['second']);
  });

  test('gets no container without a sandbox', async () => {
    const edit: Edit = ['runtime.runSandbox(pod)', '{}'];
    expect(await outputOf('sync', undefined, edit)).toContain('refused: no sandbox for nginx');
  });

  test('restarts a crashed container in the same sandbox, and counts the restarts', async () => {
    const crash = 'crash nginx';
    const output = await outputOf('report', [...START, RUN, crash, crash, 'kubectl get pods', 'ask runtime']);
    expect(output).toContain('nginx Running 2');
    expect(output).toContain('nginx: sandbox at 10.244.1.2, container running');
  });

  test('explains a command that it can’t follow', async () => {
    expect(await outputOf('report', ['crash nginx'])).toContain("nginx isn't running.");
    expect(await outputOf('report', [...START, ...START])).toContain('already running');
    expect(await outputOf('report', ['start kubelet node-2'])).toMatch(/^commands.yaml:1:1 .*ask runtime/);
  });
});

test.each([
  ['run', 'const answer'],
  ['sync', 'if (!runtime.hasImage'],
  ['report', "if (state === 'exited')"],
])('an exception in %s.ts is reported with its line', async (name, code) => {
  const lines = readCardText(`chapters/${name}.ts`).split('\n');
  const line = lines.findIndex((each) => each.includes(code)) + 1;
  expect(await outputOf(name, undefined, [code, `throw new Error('Oops'); ${code}`])).toMatch(
    new RegExp(`chapters/${name}.ts:${line}:\\d+ Error: Oops`),
  );
});
