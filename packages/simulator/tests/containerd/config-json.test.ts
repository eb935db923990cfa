/**
 * Compares containers' OCI config.json with the recording recordings/story/runc.json, except for the
 * machine-specific values that its `artefacts` field lists.
 */
import { expect, test } from 'vitest';
import type { Container, OciSpec, Pod } from '#engine';
import { loadRuncRecording, maskVaryingValues } from '../kubelet/recording.ts';
import recordedChanges from './config-changes.json' with { type: 'json' };
import { diffOciSpecs } from './config-changes.ts';
import { Pods } from './pods.ts';

const recorded = loadRuncRecording().containers as unknown as Record<string, { 'config.json': OciSpec }>;
const specOf = (name: string): OciSpec => recorded[name]?.['config.json'] as OciSpec;
const seccompProfile = { type: 'RuntimeDefault' };

/** Normalizes a spec for comparison. Sorts `env`, because the real kubelet's order is random. */
const comparable = (spec: OciSpec): OciSpec =>
  maskVaryingValues({ ...spec, process: { ...spec.process, env: spec.process.env.toSorted() } });

function onCgroupV2({ linux, ...spec }: OciSpec): OciSpec {
  const unified = { 'memory.oom.group': '1', 'memory.swap.max': '0' };
  const resources = { ...linux.resources, unified };
  return { ...spec, linux: { ...linux, resources, namespaces: [...linux.namespaces, { type: 'cgroup' }] } };
}

test.each<[string, string, Partial<Container>, Partial<Pod['spec']>]>([
  ['nginx', 'pause', {}, {}],
  ['seccomp-only', 'pause-of-seccomp-only', {}, { securityContext: { seccompProfile } }],
  [
    'hardened',
    'pause-of-hardened',
    {
      command: [...specOf('hardened').process.args],
      resources: { requests: { cpu: '250m', memory: '64Mi' }, limits: { cpu: '500m', memory: '128Mi' } },
      securityContext: {
        readOnlyRootFilesystem: true,
        allowPrivilegeEscalation: false,
        capabilities: { drop: ['ALL'] },
      },
    },
    { securityContext: { runAsUser: 101, runAsGroup: 101, seccompProfile } },
  ],
])('config.json matches the recording for %s and %s', async (key, pauseKey, container, spec) => {
  const annotationOf = (field: string): string => specOf(key).annotations[`io.kubernetes.cri.${field}`] ?? '';
  const pod = annotationOf('sandbox-name');
  const { cluster } = await new Pods().run(
    pod,
    { name: annotationOf('container-name'), image: annotationOf('image-name'), ...container },
    spec,
  );
  expect(comparable(await cluster.containerSpec(pod))).toEqual(comparable(onCgroupV2(specOf(key))));
  const pause = specOf(pauseKey);
  expect(comparable(await cluster.containerSpec(pod, 'pause'))).toEqual(
    comparable({ ...pause, process: { ...pause.process, oomScoreAdj: -998 } }),
  );
});

async function specsOf(container: object, spec: object): Promise<[OciSpec, OciSpec]> {
  const { cluster } = await new Pods({ nodes: [{ name: 'node-1', memory: '24578788Ki' }] }).run(
    'oci-pod',
    { name: 'c', ...container },
    spec,
  );
  return [await cluster.containerSpec('oci-pod', 'c'), await cluster.containerSpec('oci-pod', 'pause')];
}

/** Filters out a negative `oomScoreAdj`, which the recorded containerd wasn't permitted to set. */
const isComparable = (line: string): boolean => !line.includes('oomScoreAdj -');

let plain: ReturnType<typeof specsOf> | undefined;

test.each(recordedChanges.pods)(
  '$name changes config.json as recorded',
  async ({ container, spec, changes, pauseChanges }) => {
    const [before, pauseBefore] = await (plain ??= specsOf({}, {}));
    const [after, pauseAfter] = await specsOf(container, spec);
    expect(diffOciSpecs(before, after).filter(isComparable)).toEqual(changes);
    expect(diffOciSpecs(pauseBefore, pauseAfter)).toEqual(pauseChanges);
  },
);
