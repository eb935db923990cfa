/** Reads a cluster with the user's own kubectl. The only verb it uses is `get`. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import type { Resource } from '../../engine/workbench/export/fields.ts';
import { printable } from '../../explain/why/answer-text.ts';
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

export interface Question {
  readonly name: string | undefined;
  readonly namespace: string | undefined;
  /** Such as `--context=staging`. */
  readonly flags: readonly string[];
}

interface Listing {
  readonly cluster: ClusterExport;
  readonly forbidden: readonly Resource[];
}

/** Asks for everything, and then for less, as far as the user's permissions require. */
export async function askKubectl({ name, namespace, flags }: Question): Promise<Listing> {
  const all = await get([resources.join(), '--all-namespaces', ...flags]);
  for (const resource of resources) if (!all.forbidden.includes(resource)) all.cluster.complete.add(resource);
  const again = namespaced.filter((resource) => all.forbidden.includes(resource));
  if (again.length === 0) return all;
  const scope = [...(namespace ? [`--namespace=${namespace}`] : []), ...flags];
  let own = await get([again.join(), ...scope]);
  all.cluster.merge(own.cluster);
  if (name && own.forbidden.includes('pods')) {
    own = await get([`pods/${name}`, ...scope]);
    all.cluster.merge(own.cluster);
  }
  if (own.forbidden.includes('pods'))
    throw new UserError(
      `You aren't allowed to read Pods in ${namespace ?? 'your current namespace'}. Choose a namespace with -n.`,
    );
  return all;
}

/** kubectl prints what it's allowed to read, and an error for each other resource. */
async function get(args: readonly string[]): Promise<Listing> {
  const child = spawn('kubectl', ['get', ...args, '-o', 'json'], { stdio: ['inherit', 'pipe', 'pipe'] });
  try {
    const [cluster, stderr, [exitCode]] = await Promise.all([
      readCluster(child.stdout),
      relay(child.stderr),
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

/** Shows kubectl's messages right away, because a login plugin may be asking for something. Refusals are expected. */
async function relay(input: NodeJS.ReadableStream): Promise<string> {
  const lines: string[] = [];
  for await (const line of createInterface({ input })) {
    lines.push(line);
    if (!line.includes('(Forbidden)')) console.error(printable(line));
  }
  return lines.join('\n');
}
