/** Tests the YAML editor's diagnostics and autocompletion. */
import { globSync, readFileSync } from 'node:fs';
import { defaultReferences } from '@one-pod/simulator/internal/scheduler/configuration/plugin-sets.ts';
import { describe, expect, test } from 'vitest';
import { Cluster } from '#engine';
import { fieldNameAt, suggestionsAt } from '../../../../src/browser/widgets/editor/manifest/completions.ts';
import { descriptionOf } from '../../../../src/browser/widgets/editor/manifest/descriptions.ts';
import { findManifestMistakes } from '../../../../src/browser/widgets/editor/manifest/mistakes.ts';

const pod = `apiVersion: v1
kind: Pod
metadata:
  name: web
spec:
  containers:
  - name: web
    image: nginx
`;

const findMistakes = async (text: string): Promise<string[]> =>
  (await findManifestMistakes(text)).map(
    ({ from, message }) => `${text.slice(0, from).split('\n').length}: ${message}`,
  );

describe.each([
  ['a file', (text: string) => text, 0],
  ['a file with a BOM and CRLF', (text: string) => `\ufeff${text.replaceAll('\n', '\r\n')}`, 0],
  ['a later document', (text: string) => `---\n# Nothing\n---\n${pod}---\n${text}---\n`, 12],
])('findManifestMistakes in %s', (_name, fileOf, linesBefore) => {
  test('reports nothing for a valid manifest', async () =>
    expect(await findMistakes(fileOf(pod))).toEqual([]));

  test.each([
    [
      `${pod}    imagePullPolice: Never\n`,
      9,
      'Container has no field “imagePullPolice”. Did you mean “imagePullPolicy”?',
    ],
    [
      `${pod}  readinessProbe: {}\n`,
      9,
      'PodSpec has no field “readinessProbe”. It belongs under “containers”.',
    ],
    [
      `${pod}  restartPolicy: always\n`,
      9,
      '“restartPolicy” can’t be “always”. Use one of these: Always, Never, OnFailure.',
    ],
    [
      `${pod}\u00a0\u00a0hostname: web\n`,
      9,
      'This line has a no-break space (U+00A0), which often comes from a web page or a chat. Replace each one with an ordinary space.',
    ],
    [`${pod}    args: [sleep, 5]\n`, 9, '“args” needs text here. Put 5 in quotes.'],
    [
      `${pod}    env:\n    - { name: DEBUG, value: yes }\n`,
      10,
      '“value” needs text here. Put yes in quotes.',
    ],
    [
      `${pod}    ports:\n      containerPort: 80\n`,
      10,
      '“ports” needs a list here. Start each item with “- ”.',
    ],
    [
      `${pod}    ports:\n    - containerPort: "80"\n`,
      10,
      '“containerPort” needs a whole number here. Remove the quotes.',
    ],
    [`${pod}    image: redis\n`, 9, '“image” is here twice, and only the last one counts.'],
    [`${pod}\ttty: true\n`, 9, 'This line is indented with a tab. YAML needs ordinary spaces.'],
    [`${pod}      tty: true\n`, 9, 'This line is indented too far'],
    [`${pod}   tty: true\n`, 9, 'indentation'],
    [`${pod}    tty\n    stdin: true\n`, 9, 'colon'],
    [`${pod}    workingDir: "/app\n    tty: true\n`, 9, 'This quote isn’t closed.'],
    [pod.replace('Pod', 'pod'), 2, 'There’s no kind “pod”. Did you mean “Pod”?'],
    [pod.replace('Pod', 'Deployment'), 1, 'Deployment needs “apiVersion: apps/v1”.'],
  ])('reports line $1 with the message $2 (%#)', async (text, line, expected) => {
    const mistakes = await findMistakes(fileOf(text));
    expect(mistakes).toEqual([expect.stringContaining(expected)]);
    expect(Number.parseInt(mistakes[0] ?? '', 10)).toBe(line + linesBefore);
  });
});

test.each([
  '',
  'just some text',
  'kind: Config\ncurrent-context: work\n',
  'spec:\n  replicas: 3\n',
  'apiVersion: serving.knative.dev/v1\nkind: Service\nspec:\n  anything: 1\n',
  'apiVersion: v1\nkind: List\nitems: []\n',
  `${pod.replace('- name: web\n', '- &web\n    name: web\n')}  - <<: *web\n    name: other\n`,
  `${pod}    args:\n    - |\n      all:\n      \tindented with a tab\n`,
])('%j has no mistakes', async (text) => expect(await findMistakes(text)).toEqual([]));

test('no mistakes are reported in the exercises’ YAML, or in kubectl’s YAML output', {
  tags: ['slow'],
}, async () => {
  // The two files that are skipped have deliberate mistakes.
  for (const file of globSync('content/cells/*/*/*.yaml'))
    if (!/near-miss-first-only|mend-the-pod.pod\.yaml/.test(file))
      expect(await findMistakes(readFileSync(file, 'utf8')), file).toEqual([]);
  const cluster = new Cluster();
  await cluster.kubectl('create deployment web --image nginx --port 80');
  await cluster.kubectl('expose deployment web');
  await cluster.kubectl('run web --image nginx');
  await cluster.sleep('5s');
  for (const name of ['deployment/web', 'service/web', 'pod/web', 'node/node-1', 'clusterrole/view']) {
    const { stdout } = await cluster.kubectl(`get ${name} -o yaml --show-managed-fields`);
    expect(stdout).toContain('kind:');
    expect(await findMistakes(stdout), name).toEqual([]);
  }
});

/** Returns the completions at the cursor, which `|` marks in `text`. */
async function suggested(text: string): Promise<string[]> {
  const to = text.indexOf('|');
  const suggestions = await suggestionsAt(text.replace('|', ''), text.slice(0, to).search(/\w*$/), to);
  return suggestions.map(({ label, apply }) => apply ?? label);
}

test.each([
  [`${pod}    rea|`, 'readinessProbe:\n      ', 'image: '],
  [`${pod}  tol|\n`, 'tolerations:\n  - ', 'readinessProbe:\n    '],
  [`${pod}  tolerations:\n  - |`, 'tolerationSeconds: ', 'name: '],
  [`${pod}    im|: Never`, 'imagePullPolicy', 'imagePullPolicy: '],
  [`${pod}    securityContext: { runAsUser: 1, ca| }`, 'capabilities: ', 'runAsUser: '],
  [`${pod}  restartPolicy: |\n---\n${pod}`, 'OnFailure', 'true'],
  [`${pod}  hostNetwork: t|`, 'true', 'Always'],
  [`${pod}---\napiVersion: apps/v1\nkind: D|`, 'Deployment', 'Pod'],
  ['kind: Job\napiVersion: |', 'batch/v1', 'v1'],
  ['a|', 'apiVersion: ', 'spec:\n  '],
  ['apiVersion: v1\nkind: Config\nc|', 'contexts:\n- ', 'spec:\n  '],
])('completion offers only what’s valid at the cursor (%#)', async (text, offered, notOffered) => {
  expect(await suggested(text)).toContain(offered);
  expect(await suggested(text)).not.toContain(notOffered);
});

test.each([`${pod}    # rea|`, `${pod}    args:\n    - rea|`, `${pod}    workingDir: rea|`])(
  'nothing is completed in comments and free text: %#',
  async (text) => expect(await suggested(text)).toEqual([]),
);

test.each([
  [pod, 'image', /^Container image name/],
  [`${pod}---\n${pod}    resources: {}`, 'resources', /compute resource requirements/],
  [
    'apiVersion: rbac.authorization.k8s.io/v1\nkind: RoleBinding\nsubjects:\n- name: a',
    'name',
    /^Name of the object/,
  ],
])('a field has the same description as in kubectl explain: %#', (file, name, expected) => {
  const field = fieldNameAt(file, file.lastIndexOf(`${name}:`) + 1);
  expect(field && file.slice(field.from, field.to)).toBe(name);
  expect(field && descriptionOf(field)).toMatch(expected);
});

describe('completion in a KubeSchedulerConfiguration', () => {
  const start = 'apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n';
  const profile = `${start}profiles:\n- schedulerName: default-scheduler\n`;
  const fit = `${profile}  pluginConfig:\n  - name: NodeResourcesFit\n    args:\n`;
  /** Returns the completions at the cursor, which `|` marks in `text`. */
  const offers = (text: string) => suggestionsAt(text.replace('|', ''), text.indexOf('|'), text.indexOf('|'));
  const labels = async (text: string): Promise<string[]> => (await offers(text)).map(({ label }) => label);

  test.each([
    ['apiVersion: kubescheduler.config.k8s.io/v1\nkind: |', ['KubeSchedulerConfiguration']],
    [`${profile}  |`, ['percentageOfNodesToScore', 'plugins', 'pluginConfig']],
    [`\ufeff${profile}  plugins:\n    score:\n      |`.replaceAll('\n', '\r\n'), ['enabled', 'disabled']],
    [`${fit}      |`, ['ignoredResources', 'ignoredResourceGroups', 'scoringStrategy']],
    [`${profile}  pluginConfig:\n  - args:\n      |\n    name: NodeAffinity`, ['addedAffinity']],
    [`${profile}  pluginConfig:\n  - name: Mine\n    args:\n      |`, []],
    [
      `${fit}      scoringStrategy:\n        type: |`,
      ['LeastAllocated', 'MostAllocated', 'RequestedToCapacityRatio'],
    ],
    [`${fit}      scoringStrategy:\n        resources:\n        - { name: cpu, | }`, ['weight']],
    [`${start}enableProfiling: |`, ['true', 'false']],
  ])('%j', async (text, expected) => expect(await labels(text)).toEqual(expected));

  test('offers the scheduler’s plugins', async () => {
    expect(await labels(`${profile}  plugins:\n    score:\n      disabled:\n      - name: |`)).toEqual(
      defaultReferences()
        .map(({ name }) => name)
        .sort(),
    );
  });

  test('adds the first dash after a list’s key', async () => {
    expect(await offers(`${profile}  |`)).toContainEqual(
      expect.objectContaining({ detail: 'a list', apply: 'pluginConfig:\n  - ' }),
    );
  });
});
