/** Fuzzes kubectl with random command lines, and checks that its help matches its commands and flags. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Cluster } from '#engine';
import { shellQuoted } from '../../src/kubectl/command-line/shell-words.ts';
import { hasVerb } from '../../src/kubectl/command-line/verbs.ts';
import { describeFlags, type FlagHelp, loadFlagHelp as loadFlags } from '../../src/kubectl/help/flag-help.ts';
import { subcommands } from '../../src/kubectl/help/help.ts';
import { isSoak, scaleForSoak } from '../soak.ts';

const LINES = scaleForSoak(500);
const SEED = Number(process.env.SEED ?? 19);
const LINES_PER_CLUSTER = 250;

const allSubcommands = (command: string): string[] =>
  subcommands(command)
    .map(({ name }) => `${command} ${name}`.trim())
    .flatMap((name) => [name, ...allSubcommands(name)]);

const commands = allSubcommands('');

const files = {
  'pod.yaml':
    'apiVersion: v1\nkind: Pod\nmetadata: {name: web}\nspec: {containers: [{name: web, image: nginx}]}',
  'odd.yaml':
    'apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec: {template: {spec: {containers: [null, 1]}}}',
  'broken.yaml': '{a: [',
  'kustomization.yaml': 'resources: [pod.yaml]',
};

const value = fc.oneof(
  fc.constantFrom(
    ...Object.keys(files),
    ...'web nginx default node-1 pods all 0 1 -1 80 99999999999 1s -1s true false client server a=b a- a=b,c=d cpu=1 * . .. / - % 8080:80'.split(
      ' ',
    ),
    ...'web:/tmp /api /healthz {} [] null [{}] {.a .metadata.name .a[1] constructor __proto__ é a=b:NoSchedule condition=Ready delete'.split(
      ' ',
    ),
    ...'json yaml kyaml name wide jsonpath={..name} go-template={{.a.b}} custom-columns=A:.a[9] jsonpath={.a[}=1'.split(
      ' ',
    ),
  ),
  fc.string({ maxLength: 6 }),
);

const objects = fc.constantFrom(
  '',
  'web',
  'pods',
  'pod web',
  'deploy/web',
  'svc/web',
  'node node-1',
  'node-1',
  'all',
  '-f pod.yaml',
  '-f odd.yaml',
);

const flags = new Map(
  await Promise.all(['options', ...commands].map(async (name) => [name, await loadFlags(name)] as const)),
);
const flagsOf = (command: string): readonly FlagHelp[] => flags.get(command) ?? [];

function linesOf(command: string): fc.Arbitrary<string> {
  const flagOf = (name: string) =>
    fc
      .tuple(fc.constantFrom(...flagsOf(name)), value)
      .map(([{ long, initial }, text]) => (initial === 'false' ? long : `${long}=${text}`));
  const commandFlag = flagsOf(command).length > 0 ? flagOf(command) : value;
  const word = fc.oneof(
    { arbitrary: commandFlag, weight: 6 },
    { arbitrary: value, weight: 2 },
    flagOf('options'),
  );
  const end = fc.oneof(
    { arbitrary: fc.constant(''), weight: 12 },
    fc.constantFrom(
      '-- ls',
      '| wc -l',
      '| jq .',
      "| jq -n 'del(.a) | .b[1] += 1 | keys'",
      '| column -t',
      '&& echo $A',
      '"',
    ),
    fc.string({ maxLength: 4 }),
  );
  const image = flagsOf(command).some(({ long }) => long === '--image') ? '--image nginx' : '';
  return fc
    .tuple(objects, fc.array(word, { maxLength: 3 }), end)
    .map(([named, words, rest]) => [command, named, image, ...words.map(shellQuoted), rest].join(' '));
}

async function clusterWithObjects(): Promise<Cluster> {
  const cluster = new Cluster({ nodes: 1 });
  for (const line of [
    'run web --image nginx',
    'create deploy web --image nginx',
    'expose deploy web --port 80',
  ])
    await cluster.kubectl(line);
  await cluster.until({ pod: 'web', condition: 'Ready' });
  return cluster;
}

test(`${LINES} random command lines end with an exit code, and with a message if they fail`, async () => {
  const lines = await fc.sample(fc.oneof(...commands.map(linesOf)), { numRuns: LINES, seed: SEED });
  const errors: string[] = [];
  for (let first = 0; first < LINES; first += LINES_PER_CLUSTER) {
    const cluster = await clusterWithObjects();
    const config = (await cluster.kubectl('config view --raw -o json')).stdout;
    for (const line of lines.slice(first, first + LINES_PER_CLUSTER)) {
      try {
        const startedAt = cluster.now;
        // A line may break the kubeconfig, so each one starts with the original.
        const { stdout, stderr, exitCode } = await cluster.kubectl(line, {
          files: { ...files, '~/.kube/config': config },
          interruptAfter: '2s',
        });
        const wasInterrupted = cluster.now - startedAt >= 2_000_000;
        const maySayNothing = exitCode === 0 || wasInterrupted || /--watch|--quiet|>/.test(line);
        if (!Number.isInteger(exitCode) || !(stdout || stderr || maySayNothing))
          errors.push(`${line}: no message`);
      } catch (error) {
        errors.push(`${line}: ${(error as Error).stack?.split('\n', 3).join('')}`);
      }
    }
  }
  expect(errors).toEqual([]);
});

test("every command in kubectl's help is implemented, except completion and plugin list", () => {
  const missing = commands.filter((name) => !hasVerb(name) && subcommands(name).length === 0);
  expect(missing).toEqual(['completion', 'plugin list']);
});

test('describeFlags builds a flag’s help from its declaration', () => {
  const specs = {
    patience: { kind: 'duration', short: 'p', initial: '5s', note: 'How long to wait' },
    tag: { kind: 'strings', note: 'A tag' },
    old: { kind: 'bool', isHidden: true },
  } as const;
  expect(describeFlags('run', specs)).toEqual([
    { long: '--patience', short: '-p', initial: '5s', note: 'How long to wait' },
    { long: '--tag', initial: '[]', note: 'A tag' },
  ]);
});

test.each([
  'rollout restart deployment/web --dry-run',
  'scale deployment/web --field-manager',
  'wait pod/web --kustomize',
])('a flag that the help doesn’t list is refused: %s', async (line) => {
  const { stderr } = await new Cluster({ nodes: 1 }).kubectl(`${line}=client`);
  expect(stderr).toContain(`unknown flag: ${line.split(' ').at(-1)}`);
});

test('explain works for every resource that the server has', async () => {
  const cluster = new Cluster({ nodes: 1 });
  const names = (await cluster.kubectl('api-resources -o name')).stdout.trim().split('\n');
  for (const name of names.filter((_, at) => isSoak || at % 12 === 0))
    expect((await cluster.kubectl(`explain ${name}`)).stdout, name).toMatch(/^KIND: .*^FIELDS:/ms);
});

test('every flag has a description in the help', () => {
  expect(['options', ...commands].flatMap((command) => flagsOf(command).filter(({ note }) => !note))).toEqual(
    [],
  );
});
