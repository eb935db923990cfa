/**
 * Turns a cluster export into the cluster.yaml of a comparison, with only the fields that scheduling needs.
 */
import { toYaml } from '../../api/encoding/yaml.ts';
import type { Node, Pod } from '../../api/generated/core-v1.ts';
import type { ClusterFile } from './cluster-file.ts';
import { appOf, coveredBy, daemonNodes, LISTED_PODS, ownerOf } from './owners.ts';

export const REMOVED_FIELDS = 'env, command, args, images, annotations and the details of volumes';

const MARK = '# From an export';

/** Whether a cluster.yaml came from `buildTrimmedYaml`, and so has lost fields. */
export const isTrimmed = (text: string): boolean => text.includes(MARK);

const HEADER = `${MARK}, with only what scheduling needs. It has no
# ${REMOVED_FIELDS}.
# What you add here reaches your plugin.
`;

/** Returns the text of cluster.yaml. Awaits `pause` regularly, so that the caller can yield. */
export async function buildTrimmedYaml(
  file: ClusterFile,
  nodes: readonly Node[],
  pause: () => Promise<unknown>,
): Promise<string> {
  const apps = groupsOf(file.ofKind<Pod>('Pod'), appOf);
  const isCovered = coveredBy(file.ofKind<Pod>('Pod'));
  const others = [...file.objects.keys()].filter((object) => object.kind !== 'Pod' && !isCovered(object));
  const documents = others.map((object) => toYaml(object));
  for (const [index, [app, replicas]] of [...apps].entries()) {
    if (index % 20 === 0) await pause();
    documents.push(...collapseReplicas(app, replicas, nodes).map((object) => toYaml(object)));
  }
  return HEADER + documents.join('---\n').trimEnd();
}

function groupsOf(pods: readonly Pod[], keyOf: (pod: Pod) => string): Map<string, Pod[]> {
  const groups = new Map<string, Pod[]>();
  for (const pod of pods) {
    const key = keyOf(pod);
    if (!groups.get(key)?.push(pod)) groups.set(key, [pod]);
  }
  return groups;
}

/**
 * Replaces an app's largest group of identical Pods with one Deployment or DaemonSet, which is easier to
 * edit.
 */
function collapseReplicas(app: string, all: readonly Pod[], nodes: readonly Node[]): object[] {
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
      name: app.slice(app.indexOf('/') + 1),
      namespace: first.metadata.namespace ?? 'default',
      ...(!needsNoList && { annotations: { [LISTED_PODS]: `${lines.join('\n')}\n` } }),
    },
    spec: { ...(!isDaemon && { replicas: group.length }), template },
  };
  return [owner, ...rest];
}

/**
 * Removes all volumes but claims. Others don't affect scheduling, and token volumes make replicas differ by
 * name.
 */
function withOnlyClaims(pod: Pod): Pod {
  const { volumes = [], ...spec } = pod.spec ?? {};
  const claims = volumes.filter(({ persistentVolumeClaim }) => persistentVolumeClaim);
  return { ...pod, spec: { ...spec, ...(claims.length > 0 && { volumes: claims }) } };
}

/**
 * Reconstructs a Pod's template. Drops the node affinity with which a DaemonSet ties each Pod to its node.
 */
function templateOf(pod: Pod): Pod {
  const { nodeName: _, affinity, ...spec } = pod.spec;
  const isDaemon = ownerOf(pod)?.kind === 'DaemonSet';
  const { nodeAffinity: __, ...betweenPods } = affinity ?? {};
  const templateAffinity = isDaemon ? betweenPods : (affinity ?? {});
  const { labels = {} } = pod.metadata;
  return {
    metadata: { labels },
    spec: { ...spec, ...(Object.keys(templateAffinity).length > 0 && { affinity: templateAffinity }) },
  } as Pod;
}
