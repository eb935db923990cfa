/**
 * Rehearses a manifest. A "day" is one pass through the four events: start, rollout, drain and node loss.
 * 1. plan.ts fits a cluster to the manifest, whole-manifest.ts applies it once, and groups.ts splits it up.
 * 2. day.ts plays a day for each group, and faults.ts finds the cause of each bad outcome.
 * 3. The day runs again with the "other app", which starts and stops differently, to see what depends on
 * that.
 * 4. It runs once more for each of a fault's remedies. The first one that passes is the fix.
 */
import { stringify } from 'yaml';
import { host } from '#engine';
import { BadInput } from '../../../explain/manifest/bad-input.ts';
import { count } from '../../../explain/words.ts';
import { type DayEntry, type DayListener, playDay, type RehearsalDay } from './day.ts';
import { applyEdits } from './edit.ts';
import { splitIntoGroups } from './groups.ts';
import { buildPlan, type RehearsalPlan, type RehearsedWorkload } from './plan.ts';
import { blamedLine, quotedLines } from './quoted-lines.ts';
import type { Remedy } from './remedies.ts';
import {
  describeApp,
  type EventResult,
  eventNames,
  eventTitles,
  type Finding,
  type Fix,
  isFatal,
  type RehearsalReport,
  type RehearsalSetup,
  severityOf,
  urgencyOf,
  type WorkloadReport,
} from './report.ts';
import { ACCEPT_ANNOTATION, accepts } from './rules.ts';
import { describeUnchecked } from './unchecked.ts';
import { touchesGuess } from './unknowns.ts';
import { checkWholeManifest } from './whole-manifest.ts';

/** The startup time of a slow app. It's within the 20 seconds that a default liveness probe allows. */
const SLOW_START_SECONDS = 15;
/**
 * How many remedies to test, per group and in total. Each one reparses the manifest and replays all events.
 */
const GROUP_REMEDIES_MAX = 6;
const REMEDIES_MAX = 20;

export interface RehearsalOptions {
  /** Whether to skip steps 3 and 4: the run with a different app, and the search for fixes. */
  readonly isQuick?: boolean | undefined;
  /** Whether to skip only step 3. */
  readonly skipsOtherApp?: boolean;
  onProgress?(report: RehearsalReport): void;
  /** Called many times a second, with a status such as "Trying a fix: a rollout". */
  onStatus?(status: string): void;
}

/** Rehearses a manifest, and returns the final report. Throws BadInput if the text can't be used. */
export async function rehearse(
  text: string,
  setup: RehearsalSetup,
  options: RehearsalOptions = {},
): Promise<RehearsalReport> {
  const { note = () => {} } = host;
  const gaps = new Set<string>();
  host.note = (gap) => void gaps.add(gap);
  try {
    return await run(buildPlan(text, setup), gaps, options);
  } finally {
    host.note = note;
  }
}

/** @param gaps grows whenever the engine meets something that it doesn't simulate */
async function run(
  plan: RehearsalPlan,
  gaps: ReadonlySet<string>,
  { isQuick, skipsOtherApp, onProgress, onStatus }: RehearsalOptions,
): Promise<RehearsalReport> {
  const { groups, assumptions, amend } = await checkWholeManifest(plan, () =>
    onStatus?.('Applying the manifest'),
  );
  const runs = groups.map((group): GroupRun => ({ plan: group, day: { entries: [] }, fixes: new Map() }));
  const report = (stage: RehearsalReport['stage']): RehearsalReport => ({
    setup: plan.setup,
    workloads: plan.subjects.flatMap((subject) =>
      runs
        .filter((group) => group.plan.subjects.includes(subject))
        .map((group) => buildWorkloadReport(group, subject, amend)),
    ),
    assumptions: [...assumptions, ...[...gaps].slice(0, 3)],
    stage,
  });
  const listener = (task: string, group: GroupRun): DayListener => {
    const which = runs.length > 1 ? ` for group ${runs.indexOf(group) + 1} of ${runs.length}` : '';
    return { onPodChange: (event) => onStatus?.(`${task}${which}: ${eventTitles[event].toLowerCase()}`) };
  };

  for (const group of runs)
    await playDay(group.plan, {
      ...listener('Playing the events', group),
      onEvent(day) {
        group.day = day;
        onProgress?.(report('events'));
      },
    });
  if (!isQuick) {
    onProgress?.(report('other app'));
    for (const group of skipsOtherApp ? [] : runs)
      group.other = await playDay(
        { ...group.plan, setup: otherAppSetup(plan.setup) },
        listener('Trying another app', group),
      );
    onProgress?.(report('fixes'));
    const candidates = runs.flatMap((group) =>
      candidatesOf(group).sort(mostUrgentFirst).slice(0, GROUP_REMEDIES_MAX),
    );
    for (const candidate of candidates.sort(mostUrgentFirst).slice(0, REMEDIES_MAX)) {
      const { group, key, finding } = candidate;
      const fix =
        !group.fixes.has(`${key} ${finding.id}`) &&
        (await testRemedy(candidate, listener('Trying a fix', group)));
      if (!fix) continue;
      group.fixes.set(`${key} ${finding.id}`, fix);
      onProgress?.(report('fixes'));
    }
  }
  const done = report('done');
  onProgress?.(done);
  return done;
}

/** What we know so far about a group of workloads. */
interface GroupRun {
  readonly plan: RehearsalPlan;
  day: RehearsalDay;
  /** The results with the other app (see `otherAppSetup`). */
  other?: RehearsalDay;
  /** The fixes that passed, keyed by the workload's key and the finding's id. */
  readonly fixes: Map<string, Fix>;
}

function buildWorkloadReport(
  { plan, day, other, fixes }: GroupRun,
  subject: RehearsedWorkload,
  amend: (entry: DayEntry) => DayEntry,
): WorkloadReport {
  const { key, kind, name, services } = subject;
  const entries = entriesOf(day, key).map(amend);
  const contrast = other && { entries: other.entries.map(amend) };
  const results = entries.map(({ result }) =>
    contrast
      ? compareWithOtherApp(result, entryIn(contrast, key, result.event)?.result, otherAppSetup(plan.setup))
      : result,
  );
  const findings = buildFindings(plan, subject, entries, contrast).map((finding) => {
    const fix = fixes.get(`${key} ${finding.id}`);
    return fix ? { ...finding, fix } : finding;
  });
  const service = services.find(([{ spec }]) => spec?.clusterIP !== 'None')?.[0].metadata.name;
  const unchecked = describeUnchecked(
    subject,
    services.map(([each]) => each),
    plan.manifest.objects,
  );
  return { key, kind, name, service, results, findings, unchecked };
}

/** A remedy that might fix a finding of the workload with this key. */
interface Candidate {
  readonly group: GroupRun;
  readonly key: string;
  readonly finding: Finding;
  readonly remedy: Remedy;
}

const mostUrgentFirst = (a: Candidate, b: Candidate): number => urgencyOf(a.finding) - urgencyOf(b.finding);

const candidatesOf = (group: GroupRun): Candidate[] =>
  group.plan.subjects.flatMap((subject) => {
    const entries = entriesOf(group.day, subject.key);
    return buildFindings(group.plan, subject, entries, group.other)
      .filter(({ isAccepted }) => !isAccepted)
      .flatMap((finding) => {
        const fault = entries.flatMap(({ faults }) => faults).find(({ id }) => id === finding.id);
        return (fault?.remedies ?? []).map((remedy) => ({ group, key: subject.key, finding, remedy }));
      });
  });

const entriesOf = (day: RehearsalDay, key: string): DayEntry[] =>
  eventNames.flatMap((event) => entryIn(day, key, event) ?? []);

const entryIn = ({ entries }: RehearsalDay, key: string, event: string): DayEntry | undefined =>
  entries.find((entry) => entry.key === key && entry.result.event === event);

const otherAppSetup = ({ startSeconds, sigterm, ...cluster }: RehearsalSetup): RehearsalSetup => ({
  ...cluster,
  startSeconds: startSeconds > 0 ? 0 : SLOW_START_SECONDS,
  sigterm: sigterm === 'stops' ? 'lingers' : 'stops',
});

/** Adds a sentence to a result that says whether the other app's outcome was the same. */
function compareWithOtherApp(
  result: EventResult,
  other: EventResult | undefined,
  setup: RehearsalSetup,
): EventResult {
  if (!result.ending || !other?.ending) return result;
  const scope =
    other.ending === result.ending
      ? `It ends the same way for a fast and a slow app, on ${count(setup.nodes, 'node')}.`
      : `It depends on your app. If it ${describeApp(setup)}: ${other.sentence}`;
  return {
    ...result,
    scope,
    dependsOnApp: other.ending !== result.ending,
    isWorseForOtherApp: severityOf(other.ending) > severityOf(result.ending),
  };
}

/**
 * Converts a workload's faults to findings. A fault that shows in several events becomes one finding, with
 * the text of the most urgent.
 */
function buildFindings(
  { manifest, setup }: RehearsalPlan,
  subject: RehearsedWorkload,
  entries: readonly DayEntry[],
  other: RehearsalDay | undefined,
): Finding[] {
  const sightings = entries.flatMap(({ key, result: { event, ending }, faults }) => {
    const second = other && entryIn(other, key, event);
    // Downgrade an outage to a warning if the other app avoids it, unless the user set a startup time.
    const isAvoidable =
      setup.startSeconds === 0 &&
      ending === 'outage' &&
      second?.result.ending &&
      severityOf(second.result.ending) < severityOf(ending);
    // Also warn about faults that only the other app has, such as a liveness probe that gives up too soon.
    const risks =
      ending && !isFatal(ending) && second && severityOf(second.result.ending) > severityOf(ending)
        ? second.faults.filter(({ rank }) => rank === 'fatal' || rank === 'outage')
        : [];
    return [...faults, ...risks].map((fault): Finding => {
      const { id, rank, title, text, step, places } = fault;
      return {
        id,
        rank: risks.includes(fault) || (rank === 'outage' && isAvoidable) ? 'depends' : rank,
        title,
        text,
        step,
        events: [event],
        lines: quotedLines(manifest, places),
        line: blamedLine(manifest, [{ document: subject.document, path: ['kind'] }, ...places]),
      };
    });
  });
  const byUrgency = (a: Finding, b: Finding): number => urgencyOf(a) - urgencyOf(b);
  const findings = new Map<string, Finding>();
  for (const each of sightings.sort(byUrgency)) {
    const known = findings.get(each.id) ?? each;
    findings.set(each.id, { ...known, events: [...new Set([...known.events, ...each.events])] });
  }
  const accepted = String(subject.workload.metadata.annotations?.[ACCEPT_ANNOTATION] ?? '');
  return [...findings.values()]
    .map((each): Finding => (accepts(accepted, each) ? { ...each, rank: 'quiet', isAccepted: true } : each))
    .sort(byUrgency);
}

/**
 * Tests a remedy by replaying the events with it. Returns a fix if the fault is gone, its events end well,
 * and nothing else gets worse.
 */
async function testRemedy(
  { group, key, finding, remedy }: Candidate,
  listener: DayListener,
): Promise<Fix | undefined> {
  const { plan, day: before } = group;
  const { title, cost, edits, adds, settlesFor = 'loses-requests' } = remedy;
  if (touchesGuess(remedy, plan.manifest.guesses)) return undefined;
  try {
    const change = applyEdits(plan.manifest.text, edits);
    const added = adds ? `---\n${stringify(adds, { version: '1.1' })}` : '';
    if (!change || change.diff.length + added.length === 0) return undefined;
    const manifest = added ? `${change.manifest.trimEnd()}\n${added}` : change.manifest;
    const changed = splitIntoGroups(buildPlan(manifest, plan.setup)).find(({ subjects }) =>
      subjects.some((each) => each.key === key),
    );
    if (!changed) return undefined;
    const after = await playDay(changed, listener);
    const passes = before.entries.every((was) => {
      const { result, observed, faults = [] } = entryIn(after, was.key, was.result.event) ?? {};
      const ending = result?.ending;
      if (was.key === key && finding.events.includes(was.result.event))
        return (
          observed &&
          severityOf(observed) <= severityOf(settlesFor) &&
          !faults.some(({ id }) => id === finding.id)
        );
      if (was.result.ending === null) return !isFatal(ending);
      return (
        ending && severityOf(ending) <= Math.max(severityOf(was.result.ending), severityOf('loses-requests'))
      );
    });
    const diff = [
      ...change.diff,
      ...added
        .split('\n')
        .filter(Boolean)
        .map((line) => `+${line}`),
    ];
    return passes ? { title, cost, diff, manifest } : undefined;
  } catch (error) {
    if (error instanceof BadInput) return undefined;
    throw error;
  }
}
