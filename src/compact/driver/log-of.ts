/** Builds the log of a run of the course. */
import type { KubeObject } from '../objects.ts';
import type { Entry, Typed } from './entries.ts';
import type { Network } from './network.ts';
import { buildCommand } from './rows.ts';
import type { Column, Command, ShownPod, StoreLog } from './store-log.ts';

/** The page refuses a view that's much longer than this. */
export const CHARS_MAX = 400_000;

/** The parts, in the order in which a Pod meets them. */
export const PARTS: readonly Column[] = [
  { title: 'controller', tone: 'scheduler', file: 'reconcile.ts' },
  { title: 'scheduler', tone: 'scheduler', file: 'schedule.ts' },
  { title: 'kubelets', tone: 'kubelet' },
  { title: 'custom', tone: 'scheduler', file: 'custom.ts' },
];

export function logOf(typed: Typed[], writers: Set<string>, network: Network, rowsShown = 12): StoreLog {
  const { own, thrown } = network;
  const senders = typed.flatMap(({ entries }) => entries).map(({ sender }) => sender);
  const names = [...new Set([...writers, ...senders])];
  const columns = [
    ...names
      .filter((name) => PARTS.every(({ title }) => title !== name))
      .map((title) => ({ title, tone: 'kubectl' })),
    ...PARTS.filter(({ title }) => names.includes(title)),
  ];
  const customize = ({ kind, sender }: Entry) => ({
    column: columns.findIndex(({ title }) => title === sender),
    ...(kind === 'refusal' && own === 'update' && { tone: 'reader' }),
  });
  return {
    kind: 'store-log',
    columns: columns.map((column) =>
      column.title === own ? { title: `your ${column.title}`, tone: 'reader' } : column,
    ),
    commands: fitted(typed.map((each) => buildCommand(each, { rowsShown, customize }))),
    folded: 0,
    ...nodesOf(network),
    ...(thrown && { bug: thrown.bug }),
  };
}

/** In a very long log, the oldest commands lose their rows. */
function fitted(commands: Command[]): Command[] {
  let chars = 0;
  for (const command of [...commands].reverse()) {
    chars += JSON.stringify(command).length;
    if (chars <= CHARS_MAX) continue;
    command.more += command.rows.splice(0).length;
    command.printed = command.printed.replace(/\n.*/s, '\n…');
  }
  return commands;
}

export function nodesOf(network: Network): Pick<StoreLog, 'nodes' | 'waiting'> {
  const pods = network.objects('Pod').map(shownPod);
  const nodes = network.objects('Node').map(({ metadata: { name }, spec, status }) => ({
    name,
    places: Number(status?.allocatable?.pods) || 0,
    isCordoned: spec?.unschedulable === true,
    pods: pods.filter(({ node }) => node === name),
  }));
  const waiting = pods.filter(({ node }) => nodes.every(({ name }) => name !== node));
  return { nodes, waiting };
}

const shownPod = ({ metadata, spec, status }: KubeObject): ShownPod => ({
  name: metadata.name,
  phase: status?.phase ?? '',
  image: spec?.containers?.[0]?.image,
  node: spec?.nodeName,
});
