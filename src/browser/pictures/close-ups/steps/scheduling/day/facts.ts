/** What the trace says about a busy day: where each Pod went, with the reader's plugin and without it. */
import type { Node, Pod } from '#engine';
import { ofKind, PODS, type Run } from '../../../../../../explain/questions/run.ts';
import { cyclesOf } from '../../../../../../explain/questions/scheduling.ts';
import { objectsOf } from '../../../../../../explain/questions/versions.ts';
import { allocatableOf, podsBefore, requestOf } from '../cpu.ts';
import { ruledOutByReader, type ScoreEffect, scoreEffectOf } from '../effect.ts';

/** The page only gets a program's last cluster, so each Pod there is annotated with its node in the first one. */
const FIRST_NODE = 'without-your-plugin';

export type Side = 'without' | 'with';

export interface DayNode {
  readonly name: string;
  readonly zone: string;
  readonly cpuMillis: number;
  readonly price: string | undefined;
  readonly disk: string | undefined;
}

export interface DayPod {
  readonly key: string;
  readonly app: string;
  readonly cpuMillis: number;
  /** Empty if the Pod is Pending. */
  readonly node: Readonly<Record<Side, string>>;
  readonly effect: ScoreEffect | undefined;
  readonly ruledOut: readonly string[];
  /** The scheduler's message, if a plugin failed. */
  readonly error: string | undefined;
}

export interface Day {
  /** Sorted by zone. */
  readonly nodes: readonly DayNode[];
  /** In the order in which they arrived. */
  readonly pods: readonly DayPod[];
}

const firstNodeOf = (pod: Pod): string | undefined => pod.metadata.annotations?.[FIRST_NODE];

export const isBusyDay = ({ events }: Run): boolean =>
  ofKind(events, 'etcd.put').some(
    ({ data }) => data.key.startsWith(PODS) && firstNodeOf(data.value as Pod) !== undefined,
  );

export function readDay(run: Run): Day {
  const stored = podsBefore(run, Number.POSITIVE_INFINITY);
  const lastCycles = new Map(cyclesOf(run).map((cycle) => [cycle.pod, cycle]));
  const nodes = objectsOf<Node>(run, 'Node').map((node): DayNode => {
    const { name = '', labels = {} } = node.metadata;
    const { price, disk, 'topology.kubernetes.io/zone': zone = '' } = labels;
    return { name, zone, price, disk, cpuMillis: allocatableOf(node) };
  });
  const pods = [...new Set([...lastCycles.keys(), ...stored.keys()])].flatMap((key): DayPod | [] => {
    const [pod, cycle] = [stored.get(key), lastCycles.get(key)];
    const without = pod && firstNodeOf(pod);
    if (!pod || without === undefined) return [];
    return {
      key,
      app: pod.metadata.labels?.['app'] ?? '',
      cpuMillis: requestOf(pod),
      node: { without, with: pod.spec.nodeName ?? '' },
      effect: cycle && scoreEffectOf(cycle),
      ruledOut: cycle ? ruledOutByReader(cycle) : [],
      error: cycle?.failed?.data.reason === 'SchedulerError' ? cycle.failed.data.message : undefined,
    };
  });
  return { nodes: nodes.sort((a, b) => a.zone.localeCompare(b.zone, 'en')), pods };
}

export const appsOf = ({ pods }: Day): string[] => [...new Set(pods.map(({ app }) => app))];

export interface Figures {
  readonly emptyNodes: readonly string[];
  readonly pending: readonly string[];
  /** The apps that don't have Pods in two zones. */
  readonly atRisk: readonly string[];
}

export function figuresOf(day: Day, side: Side): Figures {
  const podsOn = (name: string): DayPod[] => day.pods.filter(({ node }) => node[side] === name);
  const zonesOf = (app: string): Set<string> =>
    new Set(
      day.nodes.filter(({ name }) => podsOn(name).some((pod) => pod.app === app)).map(({ zone }) => zone),
    );
  return {
    emptyNodes: day.nodes.map(({ name }) => name).filter((name) => podsOn(name).length === 0),
    pending: podsOn('').map(({ key }) => key),
    atRisk: appsOf(day).filter((app) => zonesOf(app).size < 2),
  };
}

export const movedPods = ({ pods }: Day): DayPod[] => pods.filter(({ node }) => node.with !== node.without);
