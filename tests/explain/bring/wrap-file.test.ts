/** Tests that a chapter's file behaves the same once it's brought to a step. */
import { execFile } from 'node:child_process';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { promisify } from 'node:util';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { ChapterEvent } from '../../../src/compact/chapters/chapter-log.ts';
import { buildFullClusterProgram } from '../../../src/explain/bring/full-cluster.ts';
import { wrapFile } from '../../../src/explain/bring/wrap-file.ts';
import type { BringableFile } from '../../../src/explain/bring/wrappers.ts';
import { chapterOfFile } from '../../../src/explain/chapters/chapters.ts';
import { ofKind } from '../../../src/explain/questions/run.ts';
import { runAtBuild } from '../../../src/generator/programs/prerender.ts';
import { runChapterWithErrors } from '../../compact/run-chapter.ts';
import { admissionFiles, bookFile, runCleanly, scheduler, schedulerFiles, wrap } from './chapter-files.ts';

async function eventsInChapter(file: BringableFile, code: string): Promise<ChapterEvent[]> {
  const edits = { [file]: [[bookFile(file), code]] };
  const { log, errors } = await runChapterWithErrors(chapterOfFile(file).number, { edits });
  expect(errors).toEqual([]);
  return log.commands.flatMap(({ rows }) => rows.flatMap(({ event }) => event ?? []));
}

test.each(Object.entries(admissionFiles))(
  'an admission.ts with %s admits as in chapter 2',
  async (_, code) => {
    const commands = chapterOfFile('admission.ts').commands.filter((line) => line.startsWith('kubectl run'));
    const { shown } = await runCleanly(`import { Cluster } from '#engine';
import { webhook } from './webhook.ts';
const cluster = new Cluster({ admission: { mutating: [webhook] } });
const results = [];
for (const line of ${JSON.stringify(commands)}) {
  const { stderr } = await cluster.kubectl(line.replace('kubectl ', ''));
  const pod = cluster.pod(line.split(' ')[2]);
  results.push(pod ? [pod.metadata.labels, pod.spec.containers.map((each) => each.image)] : stderr);
}
console.log(JSON.stringify(results));
//# file=webhook.ts
${wrap('admission.ts', code)}`);
    const expected = (await eventsInChapter('admission.ts', code)).flatMap((event) => {
      if (event.type === 'rejected') return [expect.stringContaining(`denied the request: ${event.message}`)];
      if (event.type !== 'stored') return [];
      return [[event.object.metadata.labels, event.object.spec?.containers?.map(({ image }) => image)]];
    });
    expect(JSON.parse(shown.join())).toEqual(expected);
  },
);

test('on the full cluster, an edit goes through both gates, and a finalizer can always be removed', async () => {
  const code = bookFile('admission.ts')
    .replace('labels };', "$&\nif (pod.metadata.labels.stop) throw new Status('Forbidden', 'stop');")
    .replace(
      '  if (team !==',
      "  if (!pod.metadata.finalizers) throw new Status('Forbidden', 'keep it');\n$&",
    );
  const patch = (metadata: object): string => `patch pod nginx -p '${JSON.stringify({ metadata })}'`;
  const answers = {
    [`run nginx --image nginx --overrides '{"metadata":{"finalizers":["a.io/a"]}}'`]: '',
    'label pod nginx team=nobody --overwrite': 'no team "nobody"',
    [`${patch({ labels: { team: 'nobody' } })} --subresource status`]: 'no team "nobody"',
    'label pod nginx stop=yes': 'stop',
    'label pod nginx team=data --overwrite': '',
    'label pod nginx team-': '',
    [patch({ finalizers: null, labels: { a: 'b' } })]: 'keep it',
    [patch({ finalizers: null })]: '',
    'delete pod nginx': '',
  };
  const lines = Object.keys(answers).map(
    (line) =>
      `await cluster.kubectl(${JSON.stringify(line)}, { interruptAfter: '1m' }); await cluster.sleep('5s');`,
  );
  const setup = { nodes: [{ name: 'node-1' }], lines };
  const built = buildFullClusterProgram({ 'admission.ts': code }, {}, setup);
  const { trace } = await runAtBuild('cluster.ts', { program: Object(built).program });
  expect(
    ofKind(trace, 'command.finished').map(({ data }) => data.stderr.replace(/.*request: /, '').trim()),
  ).toEqual(Object.values(answers));
});

/** Maps each node that has points to the number of nodes that beat it. */
const placesOf = (scores: readonly { node: string; points?: number | undefined }[]): object =>
  Object.fromEntries(
    scores.flatMap(({ node, points }) =>
      points === undefined
        ? []
        : [[node, scores.filter((other) => (other.points ?? points) > points).length]],
    ),
  );

test.each(Object.entries(schedulerFiles))(
  'a scheduler.ts with %s filters and ranks as in chapter 3',
  async (_, code) => {
    const { events } = await runCleanly(`import { Cluster } from '#engine';
import { plugin } from './plugin.ts';
const nodes = [
  { name: 'node-1', pods: '5' },
  { name: 'node-2', pods: '2', labels: { disk: 'ssd' } },
  { name: 'node-3', pods: '3', labels: { disk: 'hdd' } },
];
const cluster = new Cluster({ nodes, scheduler: { plugins: [{ plugin, weight: 100 }] } });
for (const [name, labels] of [['nginx', 'run=nginx,team=web'], ['redis', 'team=data']]) {
  await cluster.kubectl(\`run \${name} --image \${name} --labels \${labels}\`);
  await cluster.sleep('100ms');
}
//# file=plugin.ts
${wrap('scheduler.ts', code)}`);
    const places = ofKind(events, 'nodes.scored').map(({ data }) => {
      const points = data.plugins.find(({ plugin }) => plugin === 'Yours')?.normalized;
      return placesOf(data.nodes.map((node, at) => ({ node, points: points?.[at] })));
    });
    const inChapter = await eventsInChapter('scheduler.ts', code);
    expect(places).toHaveLength(2);
    expect(places).toEqual(
      inChapter.flatMap((each) => (each.type === 'scored' ? placesOf(each.scores) : [])),
    );
  },
);

test('the brought files have no type errors with the editor’s options', { tags: ['slow'] }, async () => {
  // The folder is in the project, so that `#engine` resolves.
  await mkdir('.cache', { recursive: true });
  const folder = await mkdtemp('.cache/brought-');
  onTestFinished(() => rm(folder, { recursive: true }));
  const files = [
    ...Object.values(admissionFiles).map((code) => wrap('admission.ts', code)),
    ...Object.values(schedulerFiles).map((code) => wrap('scheduler.ts', code)),
  ];
  await Promise.all(files.map((code, at) => writeFile(`${folder}/${at}.ts`, code)));
  const compilerOptions = { noUncheckedIndexedAccess: false, incremental: false };
  const config = { extends: '../../tsconfig.json', compilerOptions, include: ['*.ts'], exclude: [] };
  await writeFile(`${folder}/tsconfig.json`, JSON.stringify(config));
  const command = ['node_modules/@typescript/native/bin/tsc', '-p', folder];
  await expect(
    promisify(execFile)(process.execPath, command).catch((error) => error.stdout),
  ).resolves.toEqual({ stdout: '', stderr: '' });
});

describe('wrapFile', () => {
  const book = bookFile('scheduler.ts');

  test('keeps the comments around the code that it leaves out', () => {
    const code = wrap(
      'scheduler.ts',
      `// First.\n${book.replace('/** After', '// Middle.\n/** After')}\n// Last.`,
    );
    expect(code).toContain(book.slice(book.indexOf('/** Could'), book.indexOf('/** After')));
    expect(code).toMatch(/First.*Middle.*Last/s);
    expect(code).not.toMatch(/After each change|pickNode/);
  });

  test('only reports code that it leaves out if the reader changed that code', () => {
    const changed = `${book.replace('await api.bind(', 'await bind(api, ')}
const bind = (api: Client, pod: Pod, node: Node) => api.bind(pod, node);`;
    expect(wrapFile('scheduler.ts', changed, book)).toMatchObject({ leftOut: ['schedule', 'bind'] });
    expect(wrapFile('scheduler.ts', scheduler('1'), book)).toMatchObject({ leftOut: [] });
  });

  test.each([
    [
      'TEAMS from ./admission.ts',
      scheduler('count()', "import { TEAMS } from './admission.ts';\nconst count = () => TEAMS.length;"),
    ],
    ['all of ./objects.ts', scheduler('+all.hasLabels(pod)', "import * as all from './objects.ts';")],
    ['./run.ts', scheduler('1', "await import('./run.ts');")],
    ['a function called score', book.replaceAll('score', 'rank')],
    ['exports weight', scheduler('weight', 'export const weight = 0.5;')],
    ['never closed', scheduler('(1')],
    ['line 1 is missing a quote', `const isSsd = (disk) => ['ssd].includes(disk);\n${book}`],
    ['line 2 is missing a quote', `\nconsole.log("it's);\n${book}`],
    ['is missing a quote', book.replace("'/pods?", '/pods?')],
    ['no closing backtick', `console.log(\`(a);\n${book}`],
  ])('says why it can’t wrap a file: %s', (reason, code) => {
    expect(wrapFile('scheduler.ts', code, book)).toEqual({ obstacle: expect.stringContaining(reason) });
  });
});
