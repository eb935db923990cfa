/** Turns an export into a busy day's cluster.yaml, which has only the fields that scheduling needs. */
import type { KubeObject, Pod } from '#engine';
import { toYaml } from '../../../engine/api/encoding/yaml.ts';
import { ClusterFile } from '../../../engine/comparison/cluster-file.ts';
import { appOf, ownerOf, workloadOf } from '../../../engine/comparison/workload.ts';
import type { Kinds } from '../../../engine/export/fields.ts';
import { InputError } from '../../../engine/export/shape.ts';
import { nameOf } from '../../questions/run.ts';
import { ClusterExport } from '../cluster-export.ts';
import { readExport } from './read-export.ts';

class SchedulingExport extends ClusterExport {
  readonly file = new ClusterFile();
  override readonly kinds: Kinds = this.file.kinds;

  override add(value: unknown, itemKind?: string): void {
    this.file.add(value, itemKind);
  }
}

/** Throws an InputError if a comparison couldn't use the export. It stops reading once the cluster is too large. */
export async function clusterYamlOf(
  chunks: Parameters<typeof readExport>[0],
): Promise<{ yaml: string; nodes: number; pods: number }> {
  const exported = new SchedulingExport();
  await readExport(chunks, exported);
  if (exported.isCutOff) throw new InputError('The list ends too early. Was the file cut off?');
  const { file } = exported;
  const { nodes, pods } = workloadOf(file);
  const apps = new Map<string, Pod[]>();
  for (const pod of file.ofKind<Pod>('Pod')) apps.set(appOf(pod), [...(apps.get(appOf(pod)) ?? []), pod]);
  // An owner's Pods already stand for it.
  const isCovered = (object: KubeObject): boolean =>
    /^(?:Deployment|ReplicaSet|StatefulSet|Job)$/.test(object.kind) &&
    (ownerOf(object)?.kind === 'Deployment' ||
      apps.has(
        `${object.metadata.namespace ?? 'default'}/${object.metadata.name}`.replace(/^default\//, ''),
      ));
  const others = [...file.objects.keys()].filter((object) => object.kind !== 'Pod' && !isCovered(object));
  const objects = [
    ...others,
    ...[...apps].flatMap(([app, replicas]) => deploymentOf(app, replicas) ?? replicas),
  ];
  return {
    yaml: objects
      .map((object) => toYaml(object))
      .join('---\n')
      .trimEnd(),
    nodes: nodes.length,
    pods: pods.length,
  };
}

/** A ReplicaSet's equal Pods become one Deployment, which is shorter and easier to edit. */
function deploymentOf(app: string, pods: readonly Pod[]): object | undefined {
  const templates = pods.map(({ metadata: { labels }, spec }) =>
    JSON.stringify({ metadata: { labels }, spec: { ...spec, nodeName: undefined } }),
  );
  if (new Set(templates).size > 1 || pods.some((pod) => ownerOf(pod)?.kind !== 'ReplicaSet'))
    return undefined;
  const { namespace = 'default', labels = {} } = pods[0]?.metadata ?? {};
  const spec = {
    replicas: pods.length,
    selector: { matchLabels: labels },
    template: JSON.parse(templates[0] ?? '{}'),
  };
  return { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: nameOf(app), namespace }, spec };
}
