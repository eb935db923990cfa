/** Reads a cluster with the user's own kubectl. The only verb it uses is `get`. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import type { Resource } from '@one-pod/simulator/workbench/export/fields.ts';
import { toPrintable } from '../../explain/why/answer-text.ts';
import type { ClusterExport } from '../../explain/why/cluster-export.ts';
import { readCluster } from '../../explain/why/read-file.ts';
import { UserError } from '../user-error.ts';

const namespaced: readonly Resource[] = ['pods', 'events', 'persistentvolumeclaims', 'poddisruptionbudgets'];
const resources: readonly Resource[] = [
  'nodes',
  ...namespaced,
  'persistentvolumes',
  'storageclasses',
  'csinodes',
  'csidrivers',
  'csistoragecapacities',
  'volumeattachments',
  'priorityclasses',
  'namespaces',
];

export interface PodQuery {
  readonly name: string | undefined;
  readonly namespace: string | undefined;
  /** Extra flags for kubectl, such as `--context=staging`. */
  readonly flags: readonly string[];
}

interface Listing {
  readonly cluster: ClusterExport;
  readonly forbidden: readonly Resource[];
}

/**
 * Lists the resources in all namespaces. Where that's forbidden, it falls back to one namespace, and then to
 * the named Pod.
 */
export async function askKubectl({ name, namespace, flags }: PodQuery): Promise<Listing> {
  const all = await kubectlGet([resources.join(), '--all-namespaces', ...flags]);
  for (const resource of resources) if (!all.forbidden.includes(resource)) all.cluster.complete.add(resource);
  const toRetry = namespaced.filter((resource) => all.forbidden.includes(resource));
  if (toRetry.length === 0) return all;
  const scope = [...(namespace ? [`--namespace=${namespace}`] : []), ...flags];
  let scoped = await kubectlGet([toRetry.join(), ...scope]);
  all.cluster.merge(scoped.cluster);
  if (name && scoped.forbidden.includes('pods')) {
    scoped = await kubectlGet([`pods/${name}`, ...scope]);
    all.cluster.merge(scoped.cluster);
  }
  if (scoped.forbidden.includes('pods'))
    throw new UserError(
      `You aren't allowed to read Pods in ${namespace ?? 'your current namespace'}. Choose a namespace with -n.`,
    );
  return all;
}

/** Runs `kubectl get`. Returns the objects that it could read, and the resources that were forbidden. */
async function kubectlGet(args: readonly string[]): Promise<Listing> {
  const child = spawn('kubectl', ['get', ...args, '-o', 'json'], { stdio: ['inherit', 'pipe', 'pipe'] });
  try {
    const [cluster, stderr, [exitCode]] = await Promise.all([
      readCluster(child.stdout),
      forwardStderr(child.stderr),
      once(child, 'close'),
    ]);
    const forbidden = resources.filter((resource) =>
      new RegExp(`\\(Forbidden\\): ${resource}\\b`).test(stderr),
    );
    const hasOtherError =
      forbidden.length === 0 || /^(?:error|Unable|Error from server(?! \(Forbidden))/m.test(stderr);
    if (exitCode !== 0 && hasOtherError) throw new UserError("kubectl couldn't read the cluster.");
    return { cluster, forbidden };
  } catch (error) {
    child.kill();
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
    throw new UserError("Couldn't find kubectl. Install it, or use -f to read an exported file.");
  }
}

/**
 * Forwards kubectl's stderr live, because a login plugin may be prompting, and returns all of it. Forbidden
 * errors are expected, so they aren't shown.
 */
async function forwardStderr(input: NodeJS.ReadableStream): Promise<string> {
  const lines: string[] = [];
  for await (const line of createInterface({ input })) {
    lines.push(line);
    if (!line.includes('(Forbidden)')) console.error(toPrintable(line));
  }
  return lines.join('\n');
}
