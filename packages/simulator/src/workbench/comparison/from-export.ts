/** Converts the output of `kubectl get` to the cluster.yaml that a scheduler comparison uses. */
import { ClusterFile } from '../export/cluster-file.ts';
import { buildTrimmedYaml } from '../export/cluster-yaml.ts';
import { readExport, type TextChunks } from '../export/read-export.ts';
import { buildWorkload } from './workload.ts';

/**
 * Returns the shortened YAML, and the numbers of nodes and Pods. Throws an InputError if a comparison
 * couldn't use the export, and stops reading as soon as the cluster is too large.
 * @param pause awaited between the slow steps, so that the caller can yield
 */
export async function buildClusterYaml(
  pieces: TextChunks,
  pause: () => Promise<unknown> = async () => {},
): Promise<{ yaml: string; nodes: number; pods: number }> {
  const file = new ClusterFile('needed');
  await readExport(pieces, file);
  await pause();
  const { nodes, pods } = buildWorkload(file);
  return { yaml: await buildTrimmedYaml(file, nodes, pause), nodes: nodes.length, pods: pods.length };
}
