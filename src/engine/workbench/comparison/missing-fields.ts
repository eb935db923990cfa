/**
 * Finds what a rule needs and a day lacks. A pasted export loses most fields, and no Pod ever starts. A short extra
 * day shows which of those fields the reader's plugins and figures try to read.
 */
import { podInfoOf } from '../../plugin-api/scheduling/node-info.ts';
import { host } from '../../sim/host.ts';
import { micros } from '../../sim/time.ts';
import { appOf } from '../export/owners.ts';
import type { AbsentRead, Misread, UntestedField } from './comparison.ts';
import { IMAGES, MissedReads, NODE_LABELS, REQUESTS } from './missed-reads.ts';
import { type DayPlan, scheduleDay } from './one-day.ts';
import { type Figures, measure } from './own-figures.ts';
import type { Rule } from './rule.ts';
import type { Workload } from './workload.ts';

/** What the built-in plugins need, apart from the fields that an export keeps. */
const needs: Readonly<Record<string, string>> = {
  DynamicResources: 'devices',
  NodeVolumeLimits: 'volume limits',
  VolumeBinding: 'PersistentVolumes',
  VolumeZone: 'PersistentVolumes',
};

/** What the built-in plugins that the configuration changes would need. */
export function missingForConfiguration(rule: Rule, workload: Workload, isTrimmed: boolean): UntestedField[] {
  const images = rule.changes('ImageLocality') ? [IMAGES, 'Pod spec containers image'] : [];
  const lacking = hasField(workload, IMAGES) ? [] : images.filter((path) => !hasField(workload, path));
  return [
    ...lacking.map((path) => fieldAt(path, isTrimmed ? 'removed' : 'absent')),
    ...Object.entries(needs).flatMap(([plugin, path]): UntestedField | [] =>
      rule.changes(plugin) ? { path, cause: 'unsimulated' } : [],
    ),
  ];
}

const fieldAt = (path: string, cause: UntestedField['cause']): UntestedField => ({ ...split(path), cause });

function split(path: string): AbsentRead {
  const [kind, ...keys] = path.split(' ');
  return { kind: kind === 'Node' ? kind : 'Pod', path: keys.join('.') };
}

/** A Pod only gets these during a day. */
const SET_LATER = /^Pod (?:metadata (?:creationTimestamp|resourceVersion)|spec nodeName)$/;
/** A plugin can compute any number of keys. */
const ABSENT_MAX = 50;

/** The extra day has a Pod of each app, and then more Pods up to this number. */
export const PODS_ENOUGH = 200;

/**
 * The fields that the reader's code reads in vain, unless the reader has added them to some object.
 * @param isTrimmed the file is from a paste. Any other file has all the fields that its author wanted.
 */
export async function missingForCode(
  rule: Rule,
  figures: Figures,
  workload: Workload,
  plan: DayPlan,
  isTrimmed: boolean,
): Promise<{ untested: UntestedField[]; absent: AbsentRead[]; misread: Misread[]; labelsRead: string[] }> {
  if (!rule.options.plugins?.length && Object.keys(figures).length === 0)
    return { untested: [], absent: [], misread: [], labelsRead: [] };
  const reads = new MissedReads();
  const byFigure = Object.keys(figures).map((figure) => ({ figure, reads: new MissedReads() }));
  const firsts = new Map(workload.pods.map((pod, index) => [appOf(pod), index]));
  const arriving = new Set(plan.order);
  const order = [...new Set([...firsts.values(), ...plan.order])]
    .filter((index) => arriving.has(index))
    .slice(0, Math.max(firsts.size, PODS_ENOUGH));
  const { readerError } = host;
  // The real days report the same errors.
  host.readerError = () => {};
  try {
    const day = await scheduleDay(workload, { ...plan, order }, rule.withPlugins(reads.watch), micros(0));
    for (const { figure, reads } of byFigure)
      measure({ [figure]: reads.watch(figures)[figure] } as Figures, workload, day);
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
  return { untested, absent, misread: [...reads.misread.values()].slice(0, ABSENT_MAX), labelsRead };
}

/** @param path a kind and its fields, such as `Pod spec containers image` */
function hasField({ nodes, pods }: Workload, path: string, mapKey?: string): boolean {
  if (path === REQUESTS) return pods.some((pod) => podInfoOf(pod).requests.has(mapKey ?? ''));
  const [kind, ...keys] = path.split(' ').concat(mapKey ?? []);
  const objects: readonly unknown[] = kind === 'Node' ? nodes : pods;
  return (
    keys.reduce((values, key) => values.flatMap((value) => Object(value)[key] ?? []), objects).length > 0
  );
}
