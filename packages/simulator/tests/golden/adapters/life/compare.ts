/** Compares a run of the engine with the real runs. Where those disagree, the engine may do either. */
import type { Comparison } from '../../adapter.ts';
import { firstDifference } from '../../difference.ts';
import { type Fact, factsOf } from './facts.ts';
import type { RecordedRun } from './recording.ts';

/** Checks that each subject, such as `pod-1 ready`, goes through the same values as in some real run. */
export function compareChanges(runs: readonly RecordedRun[], played: RecordedRun): Comparison {
  const recorded = runs.map((run) => groupBy(factsOf(run), ({ subject }) => subject));
  const engineFacts = groupBy(factsOf(played), ({ subject }) => subject);
  const expected: Record<string, string> = {};
  const actual: Record<string, string> = {};
  for (const subject of new Set([...recorded, engineFacts].flatMap((facts) => [...facts.keys()]))) {
    const valuesIn = (facts: typeof engineFacts) =>
      facts
        .get(subject)
        ?.map(({ value }) => value)
        .join(', ') ?? 'no change';
    const seen = new Set(recorded.map(valuesIn));
    actual[subject] = valuesIn(engineFacts);
    expected[subject] = seen.has(valuesIn(engineFacts)) ? valuesIn(engineFacts) : [...seen].join(' or ');
  }
  return { expected, actual };
}

/** Checks that if one change preceded a related one in every real run, the engine doesn't reverse them. */
export function compareOrder(runs: readonly RecordedRun[], played: RecordedRun): Comparison {
  const [first = new Map<string, Fact>(), ...others] = runs.map(namedFacts);
  const engineFacts = namedFacts(played);
  const reversed: string[] = [];
  for (const [earlier, a] of first)
    for (const [later, b] of first) {
      const holdsIn = (facts: ReadonlyMap<string, Fact>): boolean =>
        isBefore(facts.get(earlier), facts.get(later));
      if (!areRelated(a, b) || !holdsIn(first) || !others.every(holdsIn)) continue;
      if (isBefore(engineFacts.get(later), engineFacts.get(earlier)))
        reversed.push(`${later}, then ${earlier}`);
    }
  return { expected: { reversed: 'nothing' }, actual: { reversed: reversed.join('; ') || 'nothing' } };
}

/**
 * Compares the outcome of each single HTTP request. For continuous traffic, only compares which kinds of
 * failures occurred, if any.
 */
export function compareRequests(runs: readonly RecordedRun[], played: RecordedRun): Comparison {
  const summary = ({ requests, timeline }: RecordedRun) => {
    const outcomes = timeline.flatMap((entry) => (entry.kind === 'request' ? entry.outcome : []));
    return outcomes.length === requests.sent ? outcomes : { lost: [...new Set(outcomes)].sort() };
  };
  const recorded = runs.map(summary);
  const actual = summary(played);
  return { expected: recorded.find((each) => !firstDifference(each, actual)) ?? recorded[0], actual };
}

/** Returns a run's facts by name. A repeated fact gets a number, as in `pod-1 ready: true (2)`. */
function namedFacts(run: RecordedRun): Map<string, Fact> {
  const facts = new Map<string, Fact>();
  for (const [name, same] of groupBy(factsOf(run), ({ subject, value }) => `${subject}: ${value}`))
    for (const [index, fact] of same.entries())
      facts.set(index === 0 ? name : `${name} (${index + 1})`, fact);
  return facts;
}

function isBefore(a: Fact | undefined, b: Fact | undefined): boolean {
  if (!a || !b) return false;
  if (a.entry.kind === 'object' && b.entry.kind === 'object') return a.entry.revision < b.entry.revision;
  return a.entry.at < b.entry.at;
}

/** Whether the order of two facts is compared. Other pairs depend on the recording machine's speed. */
const areRelated = (a: Fact, b: Fact): boolean =>
  (a.pod !== undefined && a.pod === b.pod) || (isDecision(a) && isDecision(b));

/** Whether a fact is a controller's action, or something that controllers wait for, such as readiness. */
const isDecision = ({ pod, subject, value }: Fact): boolean =>
  pod === undefined ||
  /^(exists true|ready true|gracePeriod [1-9])/.test(`${subject.slice(pod.length + 1)} ${value}`);

function groupBy(facts: readonly Fact[], keyOf: (fact: Fact) => string): Map<string, Fact[]> {
  const groups = new Map<string, Fact[]>();
  for (const fact of facts) groups.set(keyOf(fact), [...(groups.get(keyOf(fact)) ?? []), fact]);
  return groups;
}
