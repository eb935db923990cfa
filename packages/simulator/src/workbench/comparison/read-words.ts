/** Writes notes that the reader's code read the clock, or fields that no object has. Backticks mark code. */
import { formatLongDate } from '../../display/date-words.ts';
import { formatList } from '../../display/listed.ts';
import { rfc3339 } from '../../sim/time.ts';
import type { AbsentRead, Comparison } from './comparison.ts';
import type { ComparisonResult } from './result.ts';

const NAMES_MAX = 3;
/**
 * Matches the fields that every real node has. Others, such as `taints`, are often missing in real clusters
 * too.
 */
const ON_EVERY_NODE = /^(?:metadata\.(?:creationTimestamp|uid)|status\.(?:nodeInfo|addresses|images))/;

export const describeReads = (comparison: Comparison, result: ComparisonResult): string[] => [
  ...(needsExplaining(comparison, result) ? describeAbsentFields(comparison) : []),
  ...describeClockRead(comparison),
];

/** Whether the rule failed, changed nothing, or left the same Pod without a node on every day. */
function needsExplaining({ days }: Comparison, { outcome }: ComparisonResult): boolean {
  if (outcome === 'untested') return false;
  const isStranded = (_: unknown, pod: number): boolean =>
    days.every((day) => day.with.places[pod] === 'pending') &&
    days.some((day) => day.without.places[pod] !== 'pending');
  return outcome === 'failed' || outcome === 'unmoved' || (days[0]?.with.places.some(isStranded) ?? false);
}

/**
 * Lists the missing fields that the plugin read. The wording is neutral, because a rule may expect them to be
 * missing.
 */
function describeAbsentFields({ absent = [] }: Comparison): string[] {
  const notable = absent.filter(({ path, key }) => key !== undefined || ON_EVERY_NODE.test(path));
  const clauses = (['Pod', 'Node'] as const).flatMap((kind) => {
    const names = (notable.length > 0 ? notable : absent)
      .filter((read) => read.kind === kind)
      .map(describeField);
    if (names.length === 0) return [];
    return `${formatList([...new Set(names)], 'and', NAMES_MAX)}, which no ${kind === 'Node' ? 'node' : kind} has`;
  });
  return clauses.length > 0 ? [`Your plugin read ${clauses.join(', and ')}.`] : [];
}

const entryNames: Readonly<Record<string, string>> = {
  labels: 'the label',
  annotations: 'the annotation',
  allocatable: 'the resource',
  capacity: 'the resource',
  requests: 'a request for',
  limits: 'a limit for',
};

function describeField({ path, key }: AbsentRead): string {
  if (key === undefined) return `\`${path}\``;
  const entry = entryNames[path.replace(/.*\./, '')];
  return entry ? `${entry} \`${key}\`` : `\`${key}\` in \`${path}\``;
}

function describeClockRead({ dateReadAt, nodes }: Comparison): string[] {
  if (dateReadAt === undefined) return [];
  const later = nodes.filter(
    ({ metadata }) => (metadata.creationTimestamp ?? '') > rfc3339(dateReadAt),
  ).length;
  const future = ` So the creation time of ${later === 1 ? 'one node' : `${later} nodes`} is in the future.`;
  return [
    `Your code read the clock, and got ${formatLongDate(dateReadAt)}. Every simulation starts on that date.${later > 0 ? future : ''}`,
  ];
}
