/** Reads a reader's file into a ClusterExport: YAML, JSON, the output of `kubectl describe`, or events. */
import { readExport } from '@one-pod/simulator/workbench/export/read-export.ts';
import { InputError } from '@one-pod/simulator/workbench/export/shape.ts';
import { type Chunks, decodeChunks } from '../../runtime/bridge/decoded-text.ts';
import { ClusterExport } from './cluster-export.ts';
import { DescribeOutputParser } from './described/described-objects.ts';

/** Parses text into `cluster`. Throws an InputError if the format isn't recognized. */
export async function readCluster(chunks: Chunks, cluster = new ClusterExport()): Promise<ClusterExport> {
  await readExport(decodeChunks(chunks), cluster, new DescribeOutputParser(cluster));
  return cluster;
}

/**
 * Reads a file with `readCluster`, and also throws if it has no usable objects. Errors mention the file's
 * name.
 */
export async function readClusterFile(name: string, chunks: Chunks): Promise<ClusterExport> {
  try {
    const cluster = await readCluster(chunks);
    if (!cluster.isEmpty) return cluster;
    throw new InputError(
      "It doesn't contain any Pods or nodes. Use the output of `kubectl get` with `-o yaml`, or of `kubectl describe pod`, or a Pod's events.",
    );
  } catch (error) {
    throw error instanceof InputError ? new InputError(`Couldn't read ${name}. ${error.message}`) : error;
  }
}
