/** Sets each simulated field of a Pod's spec, and checks the list of affected steps against the container's view. */

import { type FieldGroup, specFields } from '@one-pod/simulator/internal/cluster/simulated/fields.ts';
import { fewThenSlow } from '@one-pod/simulator/internal/tests/soak.ts';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { Cluster, type Pod } from '#engine';
import { showOutcome } from '../../../src/explain/admission/startup/continue-cluster.ts';
import { compareLives } from '../../../src/explain/change/later-steps/edit-summary.ts';
import { type ContinuedRun, type PodLife, readPodLife } from '../../../src/explain/questions/pod-life.ts';
import { specSamples } from './spec-samples.ts';

const POD = 'default/nginx';

/** The objects that the samples refer to. */
const objects = [
  { kind: 'ServiceAccount', metadata: { name: 'robot' } },
  { kind: 'ConfigMap', metadata: { name: 'data' }, data: { a: 'b' } },
  { kind: 'Secret', metadata: { name: 'data' }, stringData: { c: 'd' } },
  { kind: 'Service', metadata: { name: 'db' }, spec: { clusterIP: '10.96.0.20', ports: [{ port: 80 }] } },
  {
    apiVersion: 'node.k8s.io/v1',
    kind: 'RuntimeClass',
    metadata: { name: 'heavy' },
    handler: 'runc',
    overhead: { podFixed: { cpu: '100m' } },
  },
];

/** Prints a container's files, processes and addresses, without using the trace. */
const INSPECT = [
  'cat /etc/hosts /etc/resolv.conf /etc/hostname /proc/1/cmdline /proc/1/oom_score_adj /proc/1/uid_map',
  'cat /sys/fs/cgroup/cpu.max /sys/fs/cgroup/cpu.weight /sys/fs/cgroup/memory.max',
  'cat /proc/sys/net/ipv4/tcp_keepalive_time',
  'grep -E "^(Cap|Seccomp|NoNew)" /proc/1/status',
  'cut -d" " -f2 /proc/mounts',
  'ls / /tmp /dev; env; id; pwd',
].join('; ');

interface InspectedPod {
  readonly life: PodLife;
  readonly inside: string;
}

async function runPod(sample: string, seed: number, metadata: object = {}): Promise<InspectedPod> {
  const cluster = new Cluster({ seed });
  for (const object of objects) await cluster.create({ apiVersion: 'v1', ...object });
  const spec = parse(`{ ${sample} }`.replaceAll('$N', `${seed}`)) as Partial<Pod['spec']>;
  const containers = [{ name: 'nginx', image: 'nginx', ...spec.containers?.[0] }];
  await cluster.create({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'nginx', ...metadata },
    spec: { ...spec, containers },
  });
  const run = {} as ContinuedRun;
  await showOutcome(cluster, { pod: POD }, { usesRandom: false }, (value) =>
    Object.assign(run, value, { events: [...cluster.trace.events], untraced: cluster.trace.untraced }),
  );
  const { stdout } = await cluster.kubectl(`exec nginx -- sh -c '${INSPECT}'`);
  return { life: readPodLife(run, POD), inside: stdout };
}

// Each Pod has a seed of its own, so that its generated names, IDs and times differ from the original's.
const seeds = await fc.sample(fc.integer({ min: 400, max: 999 }), { numRuns: specSamples.length });
let plainPod: Promise<InspectedPod> | undefined;
const runPlainPod = (): Promise<InspectedPod> => (plainPod ??= runPod('', 1));

test('the sample specs set every simulated field of a Pod', () => {
  const valuesAt = (values: readonly unknown[], path: string): unknown[] =>
    path
      .split('.')
      .reduce(
        (inner, key) => inner.flatMap((each) => (each as Record<string, unknown>)[key] ?? []),
        [...values],
      );
  const valuesByGroup = new Map<FieldGroup, unknown[]>();
  const collect = (group: FieldGroup, values: readonly unknown[]): void => {
    valuesByGroup.set(group, [...(valuesByGroup.get(group) ?? []), ...values]);
    for (const [path, part] of Object.entries(group.parts ?? {})) collect(part, valuesAt(values, path));
  };
  collect(
    specFields['Pod.'] as FieldGroup,
    specSamples.map((sample) => parse(`{ ${sample} }`)),
  );
  const unset = [...valuesByGroup].flatMap(([{ simulated }, values]) =>
    simulated.split(' ').filter((path) => valuesAt(values, path).length === 0),
  );
  // Only an ephemeral container has this field, and a new Pod can't have one.
  expect(unset).toEqual(['targetContainerName']);
});

test('labels, annotations, generated names, IDs and times aren’t differences', async () => {
  const original = await runPlainPod();
  const edited = await runPod('', 2, { labels: { a: 'b' }, annotations: { c: 'd' } });
  expect(original.inside).toMatch(/ndots:5.*CapEff.*uid=0/s);
  expect(edited.inside).toBe(original.inside);
  expect(compareLives(edited.life, original.life, 1)).toMatchObject({ later: [], notes: [] });
});

describe('a field always gets a step or a note, and lists a step if the container can tell', () => {
  for (const [samples, options] of fewThenSlow(specSamples, (sample) => /sysctls|tty/.test(sample)))
    test.each(samples)('%s', options, async (sample) => {
      const original = await runPlainPod();
      const edited = await runPod(sample, seeds[specSamples.indexOf(sample)] ?? 1);
      const { later, notes } = compareLives(edited.life, original.life, 1);
      expect([...later, ...notes]).not.toEqual([]);
      if (edited.inside !== original.inside) expect(later).not.toEqual([]);
    });
});
