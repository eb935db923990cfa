/** Turns an export into a busy day's cluster.yaml, which has only the fields that scheduling needs. */
import type { KubeObject, Node, Pod } from '#engine';
import { toYaml } from '../../../engine/api/encoding/yaml.ts';
import { ClusterFile } from '../../../engine/comparison/cluster-file.ts';
import {
  appOf,
  daemonNodes,
  inNamespace,
  LISTED_PODS,
  OWNER_KINDS,
  ownerOf,
} from '../../../engine/comparison/owners.ts';
import { workloadOf } from '../../../engine/comparison/workload.ts';
import type { Kinds } from '../../../engine/export/fields.ts';
import { InputError } from '../../../engine/export/shape.ts';
import { nameOf } from '../../questions/run.ts';
import { ClusterExport } from '../cluster-export.ts';
import { readExport } from './read-export.ts';

export const REMOVED_FIELDS = 'env, command, args, images, annotations and the details of volumes';

const HEADER = `# From an export, with only what scheduling needs. It has no
# ${REMOVED_FIELDS}.
# What you add here reaches your plugin.
`;

class SchedulingExport extends ClusterExport {
  readonly file = new ClusterFile('needed');
  override readonly kinds: Kinds = this.file.kinds;

  override add(value: unknown, itemKind?: string): void {
    this.file.add(value, itemKind);
  }
}

/**
 * Throws an InputError if a comparison couldn't use the export. It stops reading once the cluster is too large.
 * @param pause is awaited between the steps that take long
 */
export async function clusterYamlOf(
  chunks: Parameters<typeof readExport>[0],
  pause: () => Promise<unknown> = async () => {},
): Promise<{ yaml: string; nodes: number; pods: number }> {
  const exported = new SchedulingExport();
  await readExport(chunks, exported);
  if (exported.isCutOff) throw new InputError('The list ends too early. Was the file cut off?');
  const { file } = exported;
  await pause();
  const { nodes, pods } = workloadOf(file);
  const apps = groupsOf(file.ofKind<Pod>('Pod'), appOf);
  // An owner's Pods already stand for it.
  const isCovered = (object: KubeObject): boolean =>
    OWNER_KINDS.includes(object.kind) &&
    (ownerOf(object)?.kind === 'Deployment' || apps.has(inNamespace(object, object.metadata.name)));
  const others = [...file.objects.keys()].filter((object) => object.kind !== 'Pod' && !isCovered(object));
  const documents = others.map((object) => toYaml(object));
  for (const [index, [app, replicas]] of [...apps].entries()) {
    if (index % 20 === 0) await pause();
    documents.push(...shortened(app, replicas, nodes).map((object) => toYaml(object)));
  }
  return { yaml: HEADER + documents.join('---\n').trimEnd(), nodes: nodes.length, pods: pods.length };
}

function groupsOf(pods: readonly Pod[], keyOf: (pod: Pod) => string): Map<string, Pod[]> {
  const groups = new Map<string, Pod[]>();
  for (const pod of pods) {
    const key = keyOf(pod);
    if (!groups.get(key)?.push(pod)) groups.set(key, [pod]);
  }
  return groups;
}

/** An app's largest group of equal Pods becomes one Deployment or DaemonSet, which is shorter and easier to edit. */
function shortened(app: string, all: readonly Pod[], nodes: readonly Node[]): object[] {
  const pods = all.map(withOnlyClaims);
  const alike = pods.filter((pod) => /^(?:Replica|Daemon)Set$/.test(ownerOf(pod)?.kind ?? ''));
  const groups = groupsOf(alike, (pod) => JSON.stringify([ownerOf(pod)?.kind, templateOf(pod)]));
  const [group = []] = [...groups.values()].sort((a, b) => b.length - a.length);
  const [first] = group;
  if (!first?.spec?.containers?.length) return pods;
  const rest = pods.filter((pod) => !group.includes(pod));
  const [isDaemon, template] = [ownerOf(first)?.kind === 'DaemonSet', templateOf(first)];
  const sorted = (names: readonly unknown[]): string => names.toSorted().join();
  const needsNoList =
    isDaemon &&
    rest.length === 0 &&
    sorted(daemonNodes(template, nodes)) === sorted(group.map(({ spec }) => spec.nodeName));
  const lines = group.map(({ metadata: { name, creationTimestamp = '' }, spec }) =>
    `${name} ${spec.nodeName ?? '-'} ${creationTimestamp}`.trim(),
  );
  const owner = {
    apiVersion: 'apps/v1',
    kind: isDaemon ? 'DaemonSet' : 'Deployment',
    metadata: {
      name: nameOf(app),
      namespace: first.metadata.namespace ?? 'default',
      ...(!needsNoList && { annotations: { [LISTED_PODS]: `${lines.join('\n')}\n` } }),
    },
    spec: { ...(!isDaemon && { replicas: group.length }), template },
  };
  return [owner, ...rest];
}

/** Only a claim matters for where a Pod goes, and each Pod's token volume has another name. */
function withOnlyClaims(pod: Pod): Pod {
  const { volumes = [], ...spec } = pod.spec ?? {};
  const claims = volumes.filter(({ persistentVolumeClaim }) => persistentVolumeClaim);
  return { ...pod, spec: { ...spec, ...(claims.length > 0 && { volumes: claims }) } };
}

/** The DaemonSet controller ties each Pod to its node with a node affinity, which isn't part of the template. */
function templateOf(pod: Pod): Pod {
  const { nodeName: _, affinity, ...spec } = pod.spec;
  const isDaemon = ownerOf(pod)?.kind === 'DaemonSet';
  const { nodeAffinity: __, ...betweenPods } = affinity ?? {};
  const kept = isDaemon ? betweenPods : (affinity ?? {});
  const { labels = {} } = pod.metadata;
  return {
    metadata: { labels },
    spec: { ...spec, ...(Object.keys(kept).length > 0 && { affinity: kept }) },
  } as Pod;
}
