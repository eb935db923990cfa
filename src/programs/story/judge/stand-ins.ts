/** Empty objects in place of those that a Pod needs and this cluster doesn't have. */
import { toYaml } from '../../../engine/api/encoding/yaml.ts';
import type {
  Container,
  PersistentVolumeClaim,
  Pod,
  PodSpec,
} from '../../../engine/api/generated/core-v1.ts';
import type { KubeObject } from '../../../engine/api/object.ts';
import type { Cause } from '../../why/causes/cause.ts';
import type { Outcome } from '../outcome.ts';
import { localClass } from '../prepare.ts';
import { templateOf } from '../workloads.ts';

type StandIn = KubeObject & Record<string, unknown>;

/** All that are missing, as YAML. Undefined unless one of the causes is about one of them. */
export function standInsFor({ run, followed }: Outcome, causes: readonly Cause[]): string | undefined {
  const spec = templateOf(followed.stored?.last ?? followed.object)?.spec;
  if (!spec) return undefined;
  const namespace = followed.namespace ?? followed.object.metadata.namespace;
  const existing = run.current();
  const claims = existing.filter(({ kind }) => kind === 'PersistentVolumeClaim') as PersistentVolumeClaim[];
  const classes = new Set(
    claims.flatMap((claim) => (!claim.spec?.volumeName && claim.spec?.storageClassName) || []),
  );
  const missing = [
    ...[...classes].map(localClass),
    ...needsOf(spec, namespace === 'default' ? undefined : namespace),
  ].filter(
    ({ kind, metadata: { name } }) =>
      !existing.some(
        (each) =>
          each.kind === kind &&
          each.metadata.name === name &&
          [undefined, namespace ?? 'default'].includes(each.metadata.namespace),
      ),
  );
  if (!missing.some(({ metadata }) => causes.some(({ name }) => name === metadata.name))) return undefined;
  return missing.map((object) => `# An empty stand-in\n${toYaml(object)}---\n`).join('');
}

/** Finds a ConfigMap or a Secret that the container reads, and that has no values. */
export function emptySourceOf({ run }: Outcome, pod: Pod, container: Container): KubeObject | undefined {
  const volumes = (pod.spec.volumes ?? []).filter(({ name }) =>
    container.volumeMounts?.some((mount) => mount.name === name),
  );
  return run
    .current()
    .find(
      ({ kind, metadata, data, binaryData }: KubeObject & { data?: object; binaryData?: object }) =>
        (kind === 'ConfigMap' || kind === 'Secret') &&
        metadata.namespace === pod.metadata.namespace &&
        keysOf({ containers: [container], volumes }, kind).has(metadata.name ?? '') &&
        !Object.values({ ...data, ...binaryData }).some(Boolean),
    );
}

function needsOf(spec: PodSpec, namespace: string | undefined): StandIn[] {
  const core = (kind: string, name: string, rest: object = {}): StandIn => ({
    apiVersion: 'v1',
    kind,
    metadata: { name, ...(namespace && { namespace }) },
    ...rest,
  });
  const {
    serviceAccountName: account = spec.serviceAccount,
    priorityClassName: priority,
    runtimeClassName: runtime,
  } = spec;
  const claimSpec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  const withKeys = (kind: 'ConfigMap' | 'Secret'): StandIn[] =>
    [...keysOf(spec, kind)].map(([name, keys]) =>
      core(kind, name, keys.size > 0 ? { data: Object.fromEntries([...keys].map((key) => [key, ''])) } : {}),
    );
  return [
    ...(account ? [core('ServiceAccount', account)] : []),
    ...(priority
      ? [
          {
            apiVersion: 'scheduling.k8s.io/v1',
            kind: 'PriorityClass',
            metadata: { name: priority },
            value: 0,
          },
        ]
      : []),
    ...(runtime
      ? [{ apiVersion: 'node.k8s.io/v1', kind: 'RuntimeClass', metadata: { name: runtime }, handler: 'runc' }]
      : []),
    ...withKeys('ConfigMap'),
    ...withKeys('Secret'),
    ...(spec.volumes ?? []).flatMap(({ persistentVolumeClaim: claim }) =>
      claim ? [core('PersistentVolumeClaim', claim.claimName, { spec: claimSpec })] : [],
    ),
  ].filter(({ metadata }) => !metadata.name?.startsWith('system-'));
}

interface Reference {
  readonly name?: string;
  readonly secretName?: string;
  readonly key?: string;
  readonly items?: readonly { readonly key: string }[];
  readonly optional?: boolean;
}

/** The ConfigMaps or Secrets that a Pod can't start without, and the keys that it reads from each. */
function keysOf(
  { initContainers = [], containers = [], volumes = [] }: PodSpec,
  kind: 'ConfigMap' | 'Secret',
): Map<string, Set<string>> {
  const field = kind === 'Secret' ? 'secret' : 'configMap';
  const references: (Reference | undefined)[] = [
    ...[...initContainers, ...containers].flatMap(({ env = [], envFrom = [] }) => [
      ...env.map(({ valueFrom }) => valueFrom?.[`${field}KeyRef`]),
      ...envFrom.map((source) => source[`${field}Ref`]),
    ]),
    ...volumes.flatMap((volume) => [
      volume[field],
      ...(volume.projected?.sources ?? []).map((source) => source[field]),
    ]),
  ];
  const keys = new Map<string, Set<string>>();
  for (const { secretName, name = secretName, key, items = [], optional } of references.filter(
    (each) => each !== undefined,
  ))
    if (name && !optional)
      keys.set(name, new Set([...(keys.get(name) ?? []), ...(key ? [key] : items.map((item) => item.key))]));
  return keys;
}
