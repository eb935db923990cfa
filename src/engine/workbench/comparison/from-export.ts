/** Makes a busy day's cluster.yaml from the output of `kubectl get`. */
import { ClusterFile } from '../export/cluster-file.ts';
import { shortYamlOf } from '../export/cluster-yaml.ts';
import { type Pieces, readExport } from '../export/read-export.ts';
import { workloadOf } from './workload.ts';

/**
 * Throws an InputError if a comparison couldn't use the export. It stops reading once the cluster is too large.
 * @param pause is awaited between the steps that take long
 */
export async function clusterYamlOf(
  pieces: Pieces,
  pause: () => Promise<unknown> = async () => {},
): Promise<{ yaml: string; nodes: number; pods: number }> {
  const file = new ClusterFile('needed');
  await readExport(pieces, file);
  await pause();
  const { nodes, pods } = workloadOf(file);
  return { yaml: await shortYamlOf(file, nodes, pause), nodes: nodes.length, pods: pods.length };
}
