/**
 * Rehearses a manifest. In order:
 *
 * 1. plan.ts fits a cluster to the manifest, and day.ts plays the four events of events.ts.
 * 2. faults.ts finds the cause of each ending, in the state that the cluster was left in.
 * 3. The day runs again with another app, to see how far each ending holds.
 * 4. It runs once more for each of a fault's remedies. The first one that passes is the fix.
 */
import { stringify } from 'yaml';
import { host } from '#engine';
import { BadInput } from '../manifest/bad-input.ts';
import { skippedWords } from '../manifest/kinds.ts';
import { count } from '../words.ts';
import { type Day, type Entry, playDay } from './day.ts';
import { edited } from './edit.ts';
import { type Plan, planOf, type Subject } from './plan.ts';
import { blamedLine, quotedLines } from './quoted-lines.ts';
import type { Remedy } from './remedies.ts';
import {
  ACCEPT_ANNOTATION,
  appWords,
  badness,
  type EventResult,
  eventNames,
  type Finding,
  type Fix,
  isFatal,
  type Report,
  ruleOf,
  type Setup,
  urgencyOf,
} from './report.ts';
import { uncheckedDisk, uncheckedPolicy, uncheckedRequests } from './unchecked.ts';
import { touchesGuess } from './unknowns.ts';

/** A liveness probe with the default settings allows 20 seconds. */
const SLOW_START_SECONDS = 15;
/** Each one takes another run of the whole manifest. */
const REMEDIES_MAX = 6;

export interface RehearsalOptions {
  /** Leaves out the other app and the fixes. */
  readonly isQuick?: boolean | undefined;
  onProgress?(report: Report): void;
}

/** Throws BadInput if the text can't be used. */
export async function rehearse(text: string, setup: Setup, options: RehearsalOptions = {}): Promise<Report> {
  const { note = () => {} } = host;
  const gaps = new Set<string>();
  host.note = (gap) => void gaps.add(gap);
  try {
    return await run(planOf(text, setup), gaps, options);
  } finally {
    host.note = note;
  }
}

/** @param gaps grows whenever the engine meets something that it doesn't simulate */
async function run(
  plan: Plan,
  gaps: ReadonlySet<string>,
  { isQuick, onProgress }: RehearsalOptions,
): Promise<Report> {
  const fixes = new Map<string, Fix>();
  const otherSetup = contrastTo(plan.setup);
  let other: Day | undefined;
  const report = (day: Day, stage: Report['stage']): Report => {
    const workloads = plan.subjects.map((subject) => {
      const { key, kind, name, services } = subject;
      const entries = eventNames.flatMap((event) => entryIn(day, key, event) ?? []);
      const results = entries.map(({ result }) =>
        other ? scoped(result, entryIn(other, key, result.event)?.result, otherSetup) : result,
      );
      const findings = findingsOf(plan, subject, entries, other).map((finding) => {
        const fix = fixes.get(`${key} ${finding.id}`);
        return fix ? { ...finding, fix } : finding;
      });
      const service = services.find(([{ spec }]) => spec?.clusterIP !== 'None')?.[0].metadata.name;
      const unchecked = [
        uncheckedRequests(
          subject,
          services.map(([each]) => each),
        ),
        uncheckedPolicy(subject, plan.manifest.objects),
        uncheckedDisk(subject, plan.manifest.objects),
      ]
        .filter(Boolean)
        .join(' ');
      return { key, kind, name, service, results, findings, unchecked };
    });
    const left = day.skipped.length > 0 ? [skippedWords(day.skipped)] : [];
    const made = {
      setup: plan.setup,
      workloads,
      assumptions: [...plan.assumptions, ...left, ...[...gaps].slice(0, 3)],
      stage,
    };
    onProgress?.(made);
    return made;
  };

  const day = await playDay(plan, (sofar) => report(sofar, 'events'));
  if (isQuick) return report(day, 'done');
  report(day, 'other app');
  other = await playDay(planOf(plan.manifest.text, otherSetup));
  const open = report(day, 'fixes')
    .workloads.flatMap(({ key, findings }) => findings.map((finding) => ({ key, finding })))
    .filter(({ finding }) => !finding.isAccepted)
    .sort((a, b) => urgencyOf(a.finding) - urgencyOf(b.finding));
  const candidates = open.flatMap(({ key, finding }) => {
    const fault = day.entries
      .flatMap((entry) => (entry.key === key ? entry.faults : []))
      .find(({ id }) => id === finding.id);
    return (fault?.remedies ?? []).map((remedy) => ({ key, finding, remedy }));
  });
  for (const { key, finding, remedy } of candidates.slice(0, REMEDIES_MAX)) {
    const fix = !fixes.has(`${key} ${finding.id}`) && (await proven(plan, day, key, finding, remedy));
    if (!fix) continue;
    fixes.set(`${key} ${finding.id}`, fix);
    report(day, 'fixes');
  }
  return report(day, 'done');
}

const entryIn = ({ entries }: Day, key: string, event: string): Entry | undefined =>
  entries.find((entry) => entry.key === key && entry.result.event === event);

const contrastTo = ({ startSeconds, sigterm, ...cluster }: Setup): Setup => ({
  ...cluster,
  startSeconds: startSeconds > 0 ? 0 : SLOW_START_SECONDS,
  sigterm: sigterm === 'stops' ? 'lingers' : 'stops',
});

function scoped(result: EventResult, other: EventResult | undefined, setup: Setup): EventResult {
  if (!result.ending || !other?.ending) return result;
  const scope =
    other.ending === result.ending
      ? `It ends the same way for a fast and a slow app, on ${count(setup.nodes, 'node')}.`
      : `It depends on your app. If it ${appWords(setup)}: ${other.sentence}`;
  return {
    ...result,
    scope,
    dependsOnApp: other.ending !== result.ending,
    isWorseForOtherApp: badness(other.ending) > badness(result.ending),
  };
}

/** A fault that shows in several events is one finding, with the words of the worst one. */
function findingsOf(
  { manifest, setup }: Plan,
  subject: Subject,
  entries: readonly Entry[],
  other: Day | undefined,
): Finding[] {
  const sightings = entries.flatMap(({ key, result: { event, ending }, faults }) => {
    const second = other && entryIn(other, key, event);
    // An outage that the other app avoids is only a warning, unless the reader has said how slowly theirs starts.
    const isAvoidable =
      setup.startSeconds === 0 &&
      ending === 'outage' &&
      second?.result.ending &&
      badness(second.result.ending) < badness(ending);
    // What only hurts the other app, such as an impatient liveness probe, is a warning too.
    const risks =
      ending && !isFatal(ending) && second && badness(second.result.ending) > badness(ending)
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
  const accepted = String(subject.workload.metadata.annotations?.[ACCEPT_ANNOTATION] ?? '').split(/[\s,]+/);
  return [...findings.values()]
    .map(
      (each): Finding =>
        accepted.includes(ruleOf(each)) ? { ...each, rank: 'quiet', isAccepted: true } : each,
    )
    .sort(byUrgency);
}

/** A remedy passes if the fault is gone, its events end well, and nothing else gets worse. */
async function proven(
  plan: Plan,
  before: Day,
  key: string,
  finding: Finding,
  remedy: Remedy,
): Promise<Fix | undefined> {
  const { title, cost, edits, adds, settlesFor = 'loses-requests' } = remedy;
  if (touchesGuess(remedy, plan.manifest.guesses)) return undefined;
  try {
    const change = edited(plan.manifest.text, edits);
    const added = adds ? `---\n${stringify(adds, { version: '1.1' })}` : '';
    if (!change || change.diff.length + added.length === 0) return undefined;
    const manifest = added ? `${change.manifest.trimEnd()}\n${added}` : change.manifest;
    const after = await playDay(planOf(manifest, plan.setup));
    const passes = before.entries.every((was) => {
      const { result, observed, faults = [] } = entryIn(after, was.key, was.result.event) ?? {};
      const ending = result?.ending;
      if (was.key === key && finding.events.includes(was.result.event))
        return (
          observed && badness(observed) <= badness(settlesFor) && !faults.some(({ id }) => id === finding.id)
        );
      if (was.result.ending === null) return !isFatal(ending);
      return ending && badness(ending) <= Math.max(badness(was.result.ending), badness('loses-requests'));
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
