/**
 * Tests that the table `specFields` says for every spec field whether it's simulated, and that using an
 * unsimulated field or flag prints one note.
 */
import { afterEach, expect, test } from 'vitest';
import { Cluster, host, type PromptAnswer } from '#engine';
import '../../src/api/go-types/other-tables.ts';
import { type GoType, kindType } from '../../src/api/go-types/go-types.ts';
import { type FieldGroup, specFields } from '../../src/cluster/simulated/fields.ts';
import { RARE_FIELDS } from '../../src/cluster/simulated/watch-fields.ts';

const entriesOf = ({ simulated, noEffect = {}, notSimulated = {}, parts = {} }: FieldGroup): string[] => [
  ...simulated.split(' '),
  ...[noEffect, notSimulated, parts].flatMap(Object.keys),
];

/**
 * Compares each kind's schema with `specFields`. Returns the schema fields that have no entry (`missing`),
 * and each group's entries that match a schema field (`used`).
 */
function walkSchemas(): { missing: string[]; used: Map<FieldGroup, Set<string>> } {
  const missing: string[] = [];
  const used = new Map<FieldGroup, Set<string>>();
  const walk = (type: GoType, group: FieldGroup, prefix: string): void => {
    if (type.kind === 'list') return walk(type.item, group, prefix);
    if (type.kind !== 'struct') throw new Error(`${group.title}: ${prefix} has no fields`);
    const entries = entriesOf(group);
    for (const [name, field] of type.fields) {
      const path = prefix + name;
      const part = group.parts?.[path];
      if (part) walk(field.type, part, '');
      if (entries.includes(path)) used.set(group, (used.get(group) ?? new Set<string>()).add(path));
      else if (entries.some((entry) => entry.startsWith(`${path}.`))) walk(field.type, group, `${path}.`);
      else missing.push(`${group.title}: ${path}`);
    }
  };
  for (const [name, group] of Object.entries(specFields)) {
    const [kind = '', apiGroup = ''] = name.split(/\.(.*)/);
    walk(kindType(apiGroup, kind)?.fields.get('spec')?.type as GoType, group, '');
  }
  return { missing, used };
}

test('specFields has exactly one entry for each schema field', () => {
  const { missing, used } = walkSchemas();
  expect(missing).toEqual([]);
  for (const [group, usedEntries] of used) {
    expect(entriesOf(group).sort()).toEqual([...usedEntries].sort());
    expect(group.simulated.split(' ')).toEqual(expect.arrayContaining(Object.keys(group.remarks ?? {})));
  }
});

test('every unsimulated field matches RARE_FIELDS, which triggers loading specFields', () => {
  const paths = [...walkSchemas().used.keys()].flatMap(({ notSimulated = {} }) => Object.keys(notSimulated));
  expect(paths.filter((path) => !path.split('.').some((name) => RARE_FIELDS.test(`"${name}":`)))).toEqual([]);
});

const { note } = host;
afterEach(() => void Object.assign(host, { note }));

function collectNotes(): string[] {
  const notes: string[] = [];
  host.note = (text) => void notes.push(text);
  return notes;
}

async function typeAtPrompt(cluster: Cluster, line: string, stdin = ''): Promise<string> {
  return ((await cluster.prompt({ kind: 'kubectl', line, stdin }, async () => 'go on')) as PromptAnswer)
    .stderr;
}

const podSpec = (propagation: string): string =>
  `{restartPolicy: Never, volumes: [{name: v, emptyDir: {}}], containers: [{name: c, image: nginx, volumeMounts: [{name: v, mountPath: /v, mountPropagation: ${propagation}}]}]}`;
const pod = (name: string, propagation: string): string =>
  `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: ${podSpec(propagation)}}`;
const PROPAGATION =
  "This cluster doesn't simulate volumeMounts.mountPropagation in a container. Later mounts aren't shared between the node and the container.";

test('the terminal warns about an unsimulated field value once, and not about a simulated one', async () => {
  const [cluster, printed] = [new Cluster(), collectNotes()];
  expect(await typeAtPrompt(cluster, 'create -f -', pod('a', 'None'))).toBe('');
  expect(await typeAtPrompt(cluster, 'create -f -', pod('b', 'HostToContainer'))).toBe(`${PROPAGATION}\n`);
  expect(await typeAtPrompt(cluster, 'create -f -', pod('c', 'HostToContainer'))).toBe('');
  expect(printed).toEqual([]);
});

test('a “not simulated” note raised between two commands is printed with the second', async () => {
  const [cluster, printed] = [new Cluster(), collectNotes()];
  await typeAtPrompt(cluster, 'run cache --image redis -- --maxmemory 1mb');
  await cluster.sleep('20s');
  expect(printed).toEqual([expect.stringContaining('the flag --maxmemory of redis-server')]);
  expect(await typeAtPrompt(cluster, 'get pods')).toBe(`${printed[0]}\n`);
});

test.each([
  [
    `{apiVersion: batch/v1, kind: CronJob, metadata: {name: a}, spec: {schedule: '@daily', jobTemplate: {spec: {template: {spec: ${podSpec('HostToContainer')}}}}}}`,
    'mountPropagation',
  ],
  [
    '{apiVersion: v1, kind: Service, metadata: {name: a}, spec: {type: LoadBalancer, ports: [{port: 80}], loadBalancerSourceRanges: [10.0.0.0/8]}}',
    'loadBalancerSourceRanges in a Service',
  ],
  [
    '{apiVersion: v1, kind: PersistentVolume, metadata: {name: a}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteMany], nfs: {server: a, path: /}}}',
    'nfs in a PersistentVolume',
  ],
])('a program gets a “not simulated” note when it creates %s', async (stdin, expectedNote) => {
  const printed = collectNotes();
  expect(await new Cluster().kubectl('create -f -', { stdin })).toMatchObject({ exitCode: 0, stderr: '' });
  expect(printed).toEqual([expect.stringContaining(expectedNote)]);
});

test.each([
  ['curl -sS --retry 3 -m5 localhost', 'the flag --retry of curl'],
  ['grep -im 1 -e -x /etc/hosts', 'the flag -m of grep'],
  ['find /tmp -mtime -1', 'the flag -mtime of find'],
  [
    'sh -c \'echo "server { rewrite ^ /a; }" > /etc/nginx/conf.d/a.conf; nginx -t 2>&-\'',
    'the directive rewrite in nginx',
  ],
])('%s gets only one “not simulated” note when it runs twice', async (command, expectedNote) => {
  const [cluster, printed] = [new Cluster(), collectNotes()];
  await cluster.kubectl('run nginx --image nginx');
  await cluster.until({ pod: 'nginx', phase: 'Running' });
  await cluster.kubectl('exec nginx -- curl -fsSLo /dev/null -H Host:a localhost');
  expect(printed).toEqual([]);
  for (const _ of [1, 2]) await cluster.kubectl(`exec nginx -- ${command}`);
  expect(printed).toEqual([expect.stringContaining(expectedNote)]);
});
