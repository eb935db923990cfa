/**
 * Implements `compareSchedulers`: runs each day with both schedulers, and emits its result as a trace event.
 */
import { deepEqual, deepFreeze, objectKey } from '../../api/object.ts';
import {
  anything,
  callback,
  duration,
  number,
  options,
  recordOf,
  shape,
  string,
} from '../../api/validation/shapes.ts';
import type { Displayable } from '../../display/display.ts';
import { podInfoOf } from '../../plugin-api/scheduling/node-info.ts';
import { host } from '../../sim/host.ts';
import { simulateRandom } from '../../sim/simulated-random.ts';
import { Simulation } from '../../sim/simulation.ts';
import { STEP } from '../../sim/step.ts';
import { micros, parseDuration } from '../../sim/time.ts';
import type { TraceEvent } from '../../trace/events.ts';
import { Trace } from '../../trace/trace.ts';
import { readClusterFile } from '../export/cluster-file.ts';
import { isTrimmed } from '../export/cluster-yaml.ts';
import { appOf, checksum, isFixed, ownerKindOf } from '../export/owners.ts';
import type { ComparedDay, Comparison, ComparisonOptions, DayOutcome } from './comparison.ts';
import { withCompleteObjects } from './complete-objects.ts';
import { computeFigures } from './figures.ts';
import { ruleFromFile, withFileErrors } from './from-file.ts';
import { pinRejectedPods } from './kept-pods.ts';
import { loadKnownDays } from './known-days.ts';
import { findMissingForCode, findMissingForConfiguration, SAMPLE_POD_COUNT } from './missing-fields.ts';
import { describeAssumptions, describeIgnoredInput } from './notes.ts';
import { planDay, type ScheduledDay, scheduleDay } from './one-day.ts';
import { measureCustomMetrics } from './own-figures.ts';
import { Rule } from './rule.ts';
import { buildCountsView, buildFindingsView } from './summary.ts';
import { shortFieldOf } from './untested-words.ts';
import { buildWorkload, type Workload } from './workload.ts';

const checkComparison = options<ComparisonOptions>(
  {
    cluster: string,
    scheduler: anything,
    profile: string,
    figures: recordOf(callback),
    days: shape(
      'a whole number from 1 to 100',
      (days) => Number.isInteger(days) && Number(days) >= 1 && Number(days) <= 100,
    ),
    seed: number,
    interval: duration,
  },
  'cluster',
);

/**
 * Limits the trace's size: it only includes scheduling attempts while days × nodes × Pods is at most this.
 */
const TRACED_PAIRS_MAX = 30_000;

export async function runDays(
  settings: ComparisonOptions,
): Promise<Comparison & Displayable & { readonly findings: Displayable }> {
  checkComparison(settings, 'options');
  simulateRandom(host);
  const { scheduler = {}, figures = {}, days: plannedDays = 30, seed = host.seed } = settings;
  const interval = parseDuration(settings.interval ?? '10ms');
  const file = withFileErrors(settings.cluster, () => readClusterFile(settings.cluster));
  for (const note of describeIgnoredInput(file)) host.note(note);
  const original = withFileErrors(settings.cluster, () => buildWorkload(file));
  const pinned = await pinRejectedPods(original);
  const [standard, rule] = [new Rule(), await ruleFromFile(scheduler, settings.profile)];
  const digest = checksum(JSON.stringify([pinned, seed, interval]));
  const isPasted = isTrimmed(settings.cluster);
  const workload = withCompleteObjects(pinned, file, isPasted);
  const { nodes } = workload;
  const used = new Set(workload.pods.filter(({ spec }) => !spec.nodeName).map((pod) => rule.profileOf(pod)));
  const isChosen = rule.schedulerNames.includes(settings.profile ?? '');
  const findMissing = async (): Promise<
    Pick<
      Comparison,
      'missing' | 'untested' | 'absent' | 'misread' | 'uniform' | 'hasUnitlessSleep' | 'labelsRead'
    >
  > => {
    const code = await findMissingForCode(rule, figures, workload, planDay(workload, seed, 0), isPasted);
    const untested = [...findMissingForConfiguration(rule, workload, isPasted), ...code.untested];
    return {
      ...(untested.length > 0 && { missing: [...new Set(untested.map(shortFieldOf))], untested }),
      ...(code.absent.length > 0 && { absent: code.absent }),
      ...(code.misread.length > 0 && { misread: code.misread }),
      ...(code.uniform?.length && { uniform: code.uniform }),
      ...(code.hasUnitlessSleep && { hasUnitlessSleep: true }),
      ...(code.labelsRead.length > 0 && { labelsRead: code.labelsRead }),
    };
  };
  // For a real cluster, look for missing fields first, because the page shows results as the days finish. For
  // a small one, do it last, so that the first day isn't delayed.
  const isReal = isPasted || workload.pods.length > SAMPLE_POD_COUNT;
  // Run day 1 before `findMissing` calls the plugin. Otherwise, repeating day 1 might not reveal that the
  // plugin keeps state.
  const first =
    isReal &&
    (await runRecordedDay(1, () => scheduleDay(workload, planDay(workload, seed, 0), rule, interval)));
  const missing = isReal ? await findMissing() : undefined;
  const start = deepFreeze({
    nodes,
    pods: podsOf({ ...workload, pods: original.pods }),
    seed,
    digest,
    isConfigured: rule.isConfigured,
    ...(rule.changesPreemption && { changesPreemption: true }),
    unusedProfiles: isChosen ? [] : rule.schedulerNames.filter((name) => !used.has(name)),
    ...missing,
    plannedDays,
  });
  for (const note of describeAssumptions(start)) host.note(note);
  if (rule.refusal)
    host.note(
      `A real kube-scheduler wouldn't start, because of a setting that a day doesn't use: ${rule.refusal}`,
    );
  if (isChosen)
    host.note(`Every Pod goes to the profile ${settings.profile}, because of the option \`profile\`.`);
  const trace = new Trace(new Simulation());
  const emit = trace.emitter('kube-scheduler');
  host.traceCreated?.(trace);
  emit('comparison.started', STEP.score, start);

  const outcomeOf = ({
    events: _,
    ...day
  }: Omit<ScheduledDay, 'events'> & { events?: unknown }): DayOutcome => ({
    ...day,
    figures: { ...computeFigures(start, day.places), own: measureCustomMetrics(figures, workload, day) },
  });
  const cachedDays = loadKnownDays(digest);
  const days: ComparedDay[] = [];
  while (days.length < plannedDays && !days.at(-1)?.with.error) {
    const plan = planDay(workload, seed, days.length);
    const without = outcomeOf(
      cachedDays[days.length] ?? (await scheduleDay(workload, plan, standard, interval)),
    );
    const scheduled =
      (days.length === 0 && first) ||
      (await runRecordedDay(days.length + 1, () => scheduleDay(workload, plan, rule, interval)));
    const day = deepFreeze({ order: plan.order, without, with: outcomeOf(scheduled) });
    days.push(day);
    const isTraced = days.length * nodes.length * plan.order.length <= TRACED_PAIRS_MAX;
    emit('comparison.day', STEP.score, {
      ...day,
      ...(isTraced && { attempts: serializeAttempts(scheduled.events) }),
    });
    await host.checkpoint?.();
  }

  const again = days.at(-1)?.with.error
    ? undefined
    : await scheduleDay(workload, planDay(workload, seed, 0), rule, interval);
  const end = {
    ...(again && { repeats: deepEqual(again.places, days[0]?.with.places) }),
    ...(missing ?? (await findMissing())),
    ...(host.dateReadAt !== undefined && { dateReadAt: micros(host.dateReadAt) }),
  };
  if (end.repeats === false) host.note('Day 1 ended differently when it ran again.');
  emit('comparison.ended', STEP.score, end);
  const comparison: Comparison = { ...start, days, ...end };
  return {
    ...comparison,
    view: () => buildCountsView(comparison),
    findings: { view: () => buildFindingsView(comparison) },
  };
}

const podsOf = ({ pods, kept, diskZones }: Workload): Comparison['pods'] =>
  pods.map((pod, index) => ({
    key: objectKey(pod),
    app: appOf(pod),
    ownerKind: ownerKindOf(pod) ?? '',
    priorityClass: pod.spec.priorityClassName || `${pod.spec.priority}`,
    requests: Object.fromEntries(podInfoOf(pod).requests),
    ...(pod.spec.nodeSelector && { nodeSelector: pod.spec.nodeSelector }),
    isFixed: isFixed(pod),
    ...(kept[index] && { keptBecause: kept[index] }),
    ...(diskZones[index] && { diskZone: diskZones[index] }),
  }));

/** Serializes events as one string, which is much faster to send to the page than thousands of objects. */
const serializeAttempts = (events: readonly TraceEvent[]): string =>
  JSON.stringify(events.map(({ kind, data }) => ({ kind, data })));

/**
 * Runs a day while the host records the plugin's calls. Extra days that only check something aren't recorded.
 */
async function runRecordedDay(day: number, schedule: () => Promise<ScheduledDay>): Promise<ScheduledDay> {
  host.calls?.setDay(day);
  const scheduled = await schedule();
  host.calls?.setDay();
  return scheduled;
}
