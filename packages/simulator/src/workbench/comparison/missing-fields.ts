/**
 * Finds the fields that the reader's rule needs but a comparison lacks: a pasted export is stripped of most
 * fields, and no Pod ever starts. A short extra day of scheduling shows what their plugins and metrics read.
 */
import { podInfoOf } from '../../plugin-api/scheduling/node-info.ts';
import { host } from '../../sim/host.ts';
import { micros } from '../../sim/time.ts';
import { appOf } from '../export/owners.ts';
import type { AbsentRead, Comparison, UntestedField } from './comparison.ts';
import { IMAGES, MissedReads, NODE_LABELS, REQUESTS } from './missed-reads.ts';
import { type DayPlan, scheduleDay } from './one-day.ts';
import { type CustomMetrics, measureCustomMetrics } from './own-figures.ts';
import type { Rule } from './rule.ts';
import type { Workload } from './workload.ts';

/** The features that built-in plugins need and a comparison doesn't simulate, by plugin name. */
const unsimulatedNeeds: Readonly<Record<string, string>> = {
  DynamicResources: 'devices',
  NodeVolumeLimits: 'volume limits',
  VolumeBinding: 'PersistentVolumes',
  VolumeZone: 'PersistentVolumes',
};

/** Returns what's missing to test the built-in plugins that the reader's configuration changes. */
export function findMissingForConfiguration(
  rule: Rule,
  workload: Workload,
  isTrimmed: boolean,
): UntestedField[] {
  const images = rule.reconfigures('ImageLocality') ? [IMAGES, 'Pod spec containers image'] : [];
  const lacking = hasField(workload, IMAGES) ? [] : images.filter((path) => !hasField(workload, path));
  return [
    ...lacking.map((path) => fieldAt(path, isTrimmed ? 'removed' : 'absent')),
    ...Object.entries(unsimulatedNeeds).flatMap(([plugin, path]): UntestedField | [] =>
      rule.reconfigures(plugin) ? { path, cause: 'unsimulated' } : [],
    ),
  ];
}

const fieldAt = (path: string, cause: UntestedField['cause']): UntestedField => ({ ...split(path), cause });

function split(path: string): AbsentRead {
  const [kind, ...keys] = path.split(' ');
  return { kind: kind === 'Node' ? kind : 'Pod', path: keys.join('.') };
}

/** Matches the Pod fields that the workload lacks because they're only set during scheduling. */
const SET_LATER = /^Pod (?:metadata (?:creationTimestamp|resourceVersion)|spec nodeName)$/;
/** The limit on reported reads, because a plugin can compute any number of keys. */
const ABSENT_MAX = 50;

/** The extra day schedules one Pod of each app, and then more Pods until it reaches this number. */
export const SAMPLE_POD_COUNT = 200;

type CodeReads = Required<Pick<Comparison, 'untested' | 'absent' | 'misread' | 'labelsRead'>> &
  Pick<Comparison, 'uniform' | 'hasUnitlessSleep'>;

/**
 * Runs the extra day, and returns the fields that the reader's code read but no object has.
 * @param isTrimmed whether the cluster file is a stripped export. Any other file has all the fields that its
 * author wanted.
 */
export async function findMissingForCode(
  rule: Rule,
  figures: CustomMetrics,
  workload: Workload,
  plan: DayPlan,
  isTrimmed: boolean,
): Promise<CodeReads> {
  if (!rule.options.plugins?.length && Object.keys(figures).length === 0)
    return { untested: [], absent: [], misread: [], labelsRead: [] };
  const reads = new MissedReads();
  const byFigure = Object.keys(figures).map((figure) => ({ figure, reads: new MissedReads() }));
  const onePodPerApp = new Map(workload.pods.map((pod, index) => [appOf(pod), index]));
  const arriving = new Set(plan.order);
  const order = [...new Set([...onePodPerApp.values(), ...plan.order])]
    .filter((index) => arriving.has(index))
    .slice(0, Math.max(onePodPerApp.size, SAMPLE_POD_COUNT));
  const { readerError } = host;
  // Suppress errors in the reader's code, because the regular days will report them.
  host.readerError = () => {};
  try {
    const day = await scheduleDay(workload, { ...plan, order }, rule.withPlugins(reads.watch), micros(0));
    for (const { figure, reads } of byFigure)
      measureCustomMetrics({ [figure]: reads.watch(figures)[figure] } as CustomMetrics, workload, day);
  } catch {
    // The reads so far still count.
  } finally {
    host.readerError = readerError;
  }
  const fieldsOf = ({ paths }: MissedReads): UntestedField[] =>
    paths.flatMap((path) => {
      if (path.startsWith('Pod status ')) return fieldAt(path, 'unstarted');
      if (!isTrimmed || hasField(workload, path)) return [];
      return fieldAt(path, path === 'Pod spec resourceClaims' ? 'unsimulated' : 'removed');
    });
  const untested = [
    ...fieldsOf(reads),
    ...byFigure.flatMap(({ figure, reads }) => fieldsOf(reads).map((field) => ({ ...field, figure }))),
  ];
  const absent = reads.absent
    .slice(0, ABSENT_MAX)
    .filter(({ path, key }) => !SET_LATER.test(path) && !hasField(workload, path, key))
    .map((read) => ({ ...read, ...split(read.path) }));
  const labelsRead = [...reads.nodeLabels].filter((label) => hasField(workload, NODE_LABELS, label));
  return {
    untested,
    absent,
    misread: [...reads.misread.values()].slice(0, ABSENT_MAX),
    labelsRead,
    uniform: findUniformReads(reads, workload),
    hasUnitlessSleep: reads.hasUnitlessSleep,
  };
}

/** Returns the fields that the code read, but that can't tell one Pod or node from another. */
function findUniformReads(
  { present }: MissedReads,
  { nodes, pods }: Workload,
): NonNullable<Comparison['uniform']> {
  return [...present].flatMap((path) => {
    const [kind, ...keys] = path.split(' ');
    const objects: readonly unknown[] = kind === 'Node' ? nodes : pods;
    const values = new Set(objects.map((object) => keys.reduce((value, key) => Object(value)[key], object)));
    const [value] = values;
    // Skip top-level fields such as `kind`, which are always the same.
    const isUniform = keys.length > 1 && objects.length > 1 && values.size === 1 && value !== undefined;
    return isUniform ? { ...split(path), value: String(value) } : [];
  });
}

/**
 * Whether any Pod or node has the field, or has `mapKey` in it.
 * @param path a kind followed by field names, such as `Pod spec containers image`
 */
function hasField({ nodes, pods }: Workload, path: string, mapKey?: string): boolean {
  if (path === REQUESTS) return pods.some((pod) => podInfoOf(pod).requests.has(mapKey ?? ''));
  const [kind, ...keys] = path.split(' ').concat(mapKey ?? []);
  const objects: readonly unknown[] = kind === 'Node' ? nodes : pods;
  return (
    keys.reduce((values, key) => values.flatMap((value) => Object(value)[key] ?? []), objects).length > 0
  );
}
