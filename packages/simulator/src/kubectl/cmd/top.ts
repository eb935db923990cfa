/** `kubectl top`, from the metrics API if the cluster has it. Source: k8s.io/kubectl/pkg/cmd/top, pkg/metricsutil. */

import type { Node } from '../../api/generated/core-v1.ts';
import type { KubeList, KubeObject } from '../../api/object.ts';
import { quantityMillis, quantityValue } from '../../api/quantities.ts';
import { sortByKey } from '../../api/sorted-keys.ts';
import type { FlagSpecs } from '../command-line/flags.ts';
import { parseSelectorFlag } from '../command-line/selector-flags.ts';
import { CommandError } from '../errors/errors.ts';
import { alignColumns } from '../printers/table.ts';
import { discoverGroups } from '../resource/discovery.ts';
import type { Session } from '../session.ts';
import { omitEmpty } from './records.ts';
import { sendGet } from './requests.ts';
import { printNoResourcesFound } from './result-lines.ts';

const commonFlags: FlagSpecs = {
  'no-headers': { kind: 'bool' },
  selector: { kind: 'string', short: 'l' },
  'show-swap': { kind: 'bool' },
  'sort-by': { kind: 'string' },
  'use-protocol-buffers': { kind: 'bool', initial: 'true' },
};

export const topNodeFlags: FlagSpecs = { ...commonFlags, 'show-capacity': { kind: 'bool' } };

export const topPodFlags: FlagSpecs = {
  ...commonFlags,
  'all-namespaces': { kind: 'bool', short: 'A' },
  containers: { kind: 'bool' },
  'field-selector': { kind: 'string' },
  sum: { kind: 'bool' },
};

interface Usage {
  readonly cpu?: string;
  readonly memory?: string;
}

const ROOT = '/apis/metrics.k8s.io/v1beta1';

/** Fetches the metrics of the named object, or of all objects that match the selectors. */
async function fetchMetrics<T extends KubeObject>(session: Session, path: string): Promise<readonly T[]> {
  const { flags } = session;
  const [name] = flags.args;
  if (!['', 'cpu', 'memory'].includes(flags.get('sort-by')))
    throw new CommandError('--sort-by accepts only cpu or memory');
  if (name && (flags.get('selector') || flags.get('field-selector')))
    throw new CommandError('only one of NAME or selector can be provided');
  parseSelectorFlag(flags.get('selector'));
  const groups = await discoverGroups(session, {});
  if (!groups.some(({ metadata }) => metadata?.name === 'metrics.k8s.io'))
    throw new CommandError('Metrics API not available');
  if (name) return [await sendGet<T>(session, `${ROOT}${path}/${name}`)];
  const query = omitEmpty({
    fieldSelector: flags.get('field-selector'),
    labelSelector: flags.get('selector'),
  });
  return (await sendGet<KubeList<T>>(session, ROOT + path, { query })).items;
}

const formatCpu = ({ cpu = '0' }: Usage): string => `${quantityMillis(cpu)}m`;
const formatMemory = ({ memory = '0' }: Usage): string =>
  `${Math.floor(quantityValue(memory) / 1_048_576)}Mi`;

const total = (items: readonly Measured[]): Usage => ({
  cpu: `${items.reduce((sum, { usage }) => sum + quantityMillis(usage.cpu ?? '0'), 0)}m`,
  memory: String(items.reduce((sum, { usage }) => sum + quantityValue(usage.memory ?? '0'), 0)),
});

/** The usage of a node, a Pod or a container. */
interface Measured {
  readonly name: string;
  readonly namespace?: string;
  readonly usage: Usage;
}

/** Sorts by the usage that `--sort-by` names, greatest first, and then by namespace and name. */
function sortByUsage<T extends Measured>({ flags }: Session, items: readonly T[]): T[] {
  const byName = sortByKey(items, ({ namespace = '', name }) => `${namespace}\0${name}`);
  const amount = ({ usage: { cpu = '0', memory = '0' } }: T): number =>
    flags.get('sort-by') === 'cpu' ? quantityMillis(cpu) : quantityValue(memory);
  return flags.get('sort-by') ? byName.sort((a, b) => amount(b) - amount(a)) : byName;
}

/** Formats the table. As in the real kubectl, the last column is padded too. */
const formatTable = (
  session: Session,
  header: readonly string[],
  rows: readonly (readonly string[])[],
): string =>
  alignColumns((session.flags.on('no-headers') ? rows : [header, ...rows]).map((row) => [...row, '']));

type PodMetrics = KubeObject & { readonly containers: readonly Measured[] };

export async function topPod(session: Session): Promise<void> {
  const { flags } = session;
  const everywhere = flags.on('all-namespaces');
  const path = everywhere ? '/pods' : `/namespaces/${session.namespace}/pods`;
  const metrics = await fetchMetrics<PodMetrics>(session, path);
  if (metrics.length === 0) return printNoResourcesFound(session);
  const pods = metrics.map(({ metadata: { name = '', namespace = '' }, containers }) => {
    return { name, namespace, containers, usage: total(containers) };
  });
  const byContainer = flags.on('containers');
  const cells = ({ name, usage }: Measured): string[] => [name, formatCpu(usage), formatMemory(usage)];
  const rows = sortByUsage(session, pods).flatMap((pod) => {
    const before = everywhere ? [pod.namespace] : [];
    if (!byContainer) return [[...before, ...cells(pod)]];
    return sortByUsage(session, pod.containers).map((container) => [
      ...before,
      pod.name,
      ...cells(container),
    ]);
  });
  const header = ['NAME', 'CPU(cores)', 'MEMORY(bytes)'];
  if (byContainer) header.unshift('POD');
  if (everywhere) header.unshift('NAMESPACE');
  const blank = Array.from({ length: header.length - 2 }, () => '');
  const all = total(pods);
  const sum = flags.on('sum')
    ? [
        [...blank, '________', '________'],
        [...blank, formatCpu(all), formatMemory(all)],
      ]
    : [];
  // Simulated nodes have no swap.
  if (flags.on('show-swap')) {
    header.push('SWAP(bytes)');
    for (const row of [...rows, ...sum]) row.push(row === sum[0] ? '________' : '0Mi');
  }
  session.stdout += formatTable(session, header, [...rows, ...sum]);
}

type NodeMetrics = KubeObject & { readonly usage: Usage };

export async function topNode(session: Session): Promise<void> {
  const metrics = await fetchMetrics<NodeMetrics>(session, '/nodes');
  if (metrics.length === 0) throw new CommandError('metrics not available yet');
  const query = omitEmpty({ labelSelector: session.flags.get('selector') });
  const { items: nodes } = await sendGet<KubeList<Node>>(session, '/api/v1/nodes', { query });
  const share = (part: number, whole: number): string =>
    `${whole === 0 ? 0 : Math.floor((part / whole) * 100)}%`;
  const measured = metrics.map(({ metadata, usage }) => ({ name: metadata.name ?? '', usage }));
  const rows = sortByUsage(session, measured).map(({ name, usage }) => {
    const status = nodes.find((node) => node.metadata.name === name)?.status;
    const available = (session.flags.on('show-capacity') ? status?.capacity : status?.allocatable) ?? {};
    return [
      name,
      formatCpu(usage),
      share(quantityMillis(usage.cpu ?? '0'), quantityMillis(available['cpu'] ?? '0')),
      formatMemory(usage),
      share(quantityValue(usage.memory ?? '0'), quantityValue(available['memory'] ?? '0')),
      ...(session.flags.on('show-swap') ? ['<unknown>', '<unknown>'] : []),
    ];
  });
  const header = ['NAME', 'CPU(cores)', 'CPU(%)', 'MEMORY(bytes)', 'MEMORY(%)'];
  if (session.flags.on('show-swap')) header.push('SWAP(bytes)', 'SWAP(%)');
  session.stdout += formatTable(session, header, rows);
}
