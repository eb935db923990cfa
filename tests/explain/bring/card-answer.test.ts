/** Tests what a chapter's card says about the full cluster, on real runs of both clusters. */
import { expect, test } from 'vitest';
import { answerCarriedCard } from '../../../src/explain/bring/card-answer.ts';
import { CHAPTER_FILES } from '../../../src/explain/chapters/chapters.ts';
import { type ChapterFiles, editedFiles } from '../../../src/explain/chapters/files.ts';
import { CHAPTERS_FOLDER } from '../../../src/explain/chapters/program.ts';
import { runAtBuild } from '../../../src/generator/programs/prerender.ts';
import { buildChapterProgram, type ChapterChanges, runChapter } from '../../compact/run-chapter.ts';

const mutating = (code: string): ChapterChanges => ({
  edits: {
    'admission.ts': [
      ['// This is', `const { metadata, spec } = pod, [first] = spec.containers; ${code};\n// This is`],
    ],
  },
});
const patch = (changes: object): string => `k patch pod nginx -p '${JSON.stringify(changes)}'`;

function readFiles(chapter: number, changes?: ChapterChanges): ChapterFiles {
  const { files } = buildChapterProgram(chapter, changes);
  return Object.fromEntries(
    CHAPTER_FILES.slice(0, chapter).map((file) => [file, files[`${CHAPTERS_FOLDER}/${file}`]]),
  );
}

async function readAnswer(chapter: number, changes: ChapterChanges): Promise<string> {
  const [files, book, log] = [
    readFiles(chapter, changes),
    readFiles(chapter),
    await runChapter(chapter, changes),
  ];
  expect(log.gaps).toBeDefined();
  const { answer } = await answerCarriedCard(
    { files, edited: editedFiles(files, book), log },
    book,
    async (program) => {
      const { trace, untraced, outputs } = await runAtBuild(program.entry, { program });
      return { events: trace, untraced, outputs };
    },
  );
  const parts = answer.sentences.flatMap(({ text, step, quote }) => [text, step && `Step ${step}.`, quote]);
  return [answer.verdict, ...parts].filter(Boolean).join(' ');
}

test.each<[number, string, string | RegExp]>([
  [
    5,
    'spec.securityContext = { runAsNonRoot: true }',
    /^`admission.ts`: On the full cluster, nginx can’t start: `CreateContainerConfigError`. The same goes for redis. Step 20/,
  ],
  [
    2,
    "first.resources = { requests: { cpu: '64' } }",
    /nginx stays Pending.*node-1, node-2 and node-3.*4 CPUs.*Step 13.*Insufficient cpu/,
  ],
  [2, "metadata.labels.owner = 'a@b'", /rejects nginx, too.*must be an empty string or consist of/],
  [2, 'metadata.annotations = { a: true }', /nginx is rejected.*unmarshal bool/],
  [3, "spec.nodename = 'node-3'", 'nginx is stored without `spec.nodename`'],
  [3, "spec.nodeSelector = { disk: 'hdd' }", 'nginx goes to node-3 instead of node-1'],
  [4, "metadata.finalizers = ['example.com/a']", 'blog stays Terminating after its deletion. Step 25.'],
  [
    5,
    "spec.initContainers = [{ name: 'a', image: 'redis', restartPolicy: 'Always' }]",
    /redis can’t stay up.*nginx runs on node-1 with 2 containers/,
  ],
  [
    5,
    "spec.containers.push({ name: 'a', image: 'envoyproxy/envoy' })",
    'We don’t have the image `envoyproxy/envoy`',
  ],
  [3, "spec.schedulerName = 'batch'", 'it asks for the scheduler `batch`, which isn’t running'],
  [3, "spec.schedulingGates = [{ name: 'a' }]", 'until someone removes its `schedulingGates`'],
  [5, "spec.containers.push({ name: 'a', image: 'nginx:nope' })", /nginx only starts in part.*nginx:nope/],
  [5, 'first.livenessProbe = { httpGet: { port: 81 } }', 'fails its liveness probe'],
  [5, 'spec.activeDeadlineSeconds = 30', 'nginx fails: `DeadlineExceeded`'],
])('in chapter %i, a `mutate` with %s gets the answer %s', async (chapter, code, expected) => {
  expect(await readAnswer(chapter, mutating(code))).toMatch(expected);
});

test.each<[string, number, ChapterChanges]>([
  ['the image that the full cluster lacks', 2, {}],
  ['a tie', 4, {}],
  [
    'Part 2’s tainted node',
    3,
    { edits: { 'scheduler.ts': [['10 * node.room', "node.name === 'node-3' ? 9 : 1"]] } },
  ],
  ['a stopped scheduler', 3, { commands: ['stop scheduler', 'k run web --image nginx'] }],
])(
  'a harmless edit isn’t blamed for %s, and the answer names the Pods',
  async (_, chapter, { edits, commands = [] }) => {
    const harmless = mutating("metadata.annotations = { a: 'b' }");
    expect(await readAnswer(chapter, { commands, edits: { ...harmless.edits, ...edits } })).toMatch(
      /^`admission.ts`: We found nothing [^.]*\. There, nginx (and \w+ )?runs? on node-\d[^.]*\.$/,
    );
  },
);

test.each([
  ["spec.containers.push({ name: 'a', image: 'busybox', command: ['sleep', '1h'] })", false],
  ["spec.initContainers = [{ name: 'a', image: 'busybox', command: ['true'] }]", false],
  ["first.image = 'docker.io/library/' + first.image + ':alpine'", false],
  ["if (first.image === 'miner') first.image = 'nginx:nope'", true],
])(
  'in chapter 2, a `mutate` with %s is blamed for helper’s pull: %s',
  { tags: ['slow'] },
  async (code, isBlamed) => {
    const answer = await readAnswer(2, mutating(`metadata.annotations = { a: 'b' }; ${code}`));
    expect(answer.includes('Failed to pull')).toBe(isBlamed);
  },
);

test.each<[ChapterChanges, string]>([
  [{ commands: ['k cordon node-1', 'k run web --image nginx'] }, '`NodeUnschedulable` ruled out node-1'],
  [
    { commands: ['k taint node node-1 a=b:NoSchedule', 'k run web --image nginx'] },
    '`TaintToleration` ruled out',
  ],
  [{ commands: ['k taint node node-1 a=b:NoExecute'] }, 'nginx is evicted from node-1'],
  [mutating("spec.nodeName = 'node-9'"), 'there’s no node-9'],
  [
    { ...mutating("spec.nodeName = 'node-2'"), commands: ['k run web --image nginx'] },
    'web fails: `OutOfpods`',
  ],
])('a Pod on a node that wouldn’t take it gets an answer (%#)', async (changes, expected) => {
  expect(await readAnswer(3, changes)).toContain(expected);
});

test.each<[ChapterChanges, RegExp]>([
  [
    { edits: { 'run.ts': [['{ name, image }', "{ name, image, ports: 'a' }"]] } },
    /^`run.ts`:.*is rejected.*ports/,
  ],
  [{ commands: ['k run nginx-1.29 --image nginx:1.29'] }, /^On the full.*must not contain dots/],
  [{ commands: [patch({ metadata: { lables: {} } })] }, /gets a warning.*unknown field "metadata.lables"/],
  [{ commands: ['k label node node-1 a/b/c=d'] }, /`kubectl label node node-1 a\/b\/c=d` is refused/],
  [
    { commands: [[{ operator: 'Exists' }], null].map((tolerations) => patch({ spec: { tolerations } })) },
    /is refused.*existing toleration/,
  ],
])('the full cluster also gets run.ts’s Pods and the typed commands (%#)', async (changes, expected) => {
  expect(await readAnswer(1, changes)).toMatch(expected);
});

test.each([
  ['', 'We found nothing'],
  [
    "if (spec.dnsPolicy && metadata.labels.team === 'nobody') metadata.labels.team = 'web'",
    'team=nobody --overwrite` goes through.',
  ],
])('an edit that the chapter refuses is sent to the full cluster, too (%#)', async (code, expected) => {
  const commands = ['k label pod nginx team=nobody --overwrite'];
  expect(
    await readAnswer(3, { ...mutating(`metadata.annotations = { a: 'b' }; ${code}`), commands }),
  ).toContain(expected);
});
