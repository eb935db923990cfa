/** Says what an edit has changed about one event. Backticks mark code. */
import type { ChapterEvent, NodeScore } from '../../../compact/chapters/chapter-log.ts';
import { diffFields, type FieldChange } from '../../../compact/chapters/field-changes.ts';
import { formatList } from '../../words.ts';
import { clusterAt, type EventOf } from '../cluster-at.ts';
import { buildClause, type Clause, formatClause, lowerFirstWord } from '../describe-moment.ts';
import { findFalseStatus, formatPoints, hasStatus, readPodFacts, statusOf } from '../pod-facts.ts';
import { describeFields, formatFields, isRemoval } from './describe-fields.ts';
import { describeTruth } from './describe-outcome.ts';
import type { Difference } from './differences.ts';
import type { History, HistoryEntry } from './history.ts';

export function describeCause({ cause, outcome, pod: { now, book } }: Difference): string {
  const { entry } = cause;
  const { event } = entry;
  const was = cause.type === 'changed' ? cause.was.event : undefined;
  if (event.type === 'mutated' && cause.type !== 'early') {
    const [changes, old] = cause.type === 'missing' ? [[], event.changes] : [event.changes, changesOf(was)];
    const mutation = describeMutation(book.name, changes, old);
    if (mutation) return mutation;
  }
  if (cause.type === 'missing') {
    const { subject, action } = clauseOf(entry, book);
    return formatClause({ subject, action: `no longer ${action}` });
  }
  if (event.type === 'scored' && was?.type === 'scored') return describeScores(event, was.scores);

  const clause = clauseOf(entry, now);
  let { action } = clause;
  // An aside needs its second comma, as in "pulls blog’s image, `nginx`, before …".
  if (cause.type === 'early')
    action += `${action.includes(', ') ? ',' : ''} before ${describeLateEntry(clauseOf(cause.late, now), clause)}`;
  if (cause.type === 'extra' && cause.repeats > 0) {
    const times = now.entries.filter(({ kind, row }) => kind === entry.kind && row.words === entry.row.words);
    action += times.length > 2 ? ` ${times.length} times` : ' a second time';
  }
  if (isEcho(entry, now)) action += ', because of its own report';
  if (was) action = describeChangedAction(event, was) ?? action;
  const falseStatus =
    event.type === 'stored' && outcome.type !== 'false-status' && findFalseStatusAt(entry, now);
  if (falseStatus && cause.type !== 'early') action += `, although ${describeTruth(falseStatus)}`;
  // The points of a repeated or early decision are beside the point.
  const detail = event.type === 'scored' ? undefined : clause.detail;
  return formatClause({ subject: clause.subject, action: `now ${action}`, detail });
}

function clauseOf({ event, moment, row }: HistoryEntry, { log }: History): Clause {
  // If a file has caused an exit, it wasn't a crash.
  if (event.type === 'runtime' && event.action === 'exit' && row.file)
    return { subject: `${event.node}’s runtime`, action: `stops ${event.pod}’s container` };
  return buildClause(event, clusterAt(log, moment - 1));
}

/** Whether a kubelet gets a Pod again right after it has reported on that Pod. */
function isEcho(entry: HistoryEntry, { entries }: History): boolean {
  const [{ event }, previous] = [entry, entries[entries.indexOf(entry) - 1]?.event];
  return (
    event.type === 'watched' &&
    !!event.isRepeat &&
    previous?.type === 'stored' &&
    previous.by.node === event.to.node
  );
}

const changesOf = (event: ChapterEvent | undefined): readonly FieldChange[] =>
  event?.type === 'mutated' ? event.changes : [];

function findFalseStatusAt(
  { moment }: HistoryEntry,
  { log, name }: History,
): ReturnType<typeof findFalseStatus> {
  return findFalseStatus(readPodFacts(clusterAt(log, moment), name));
}

function describeLateEntry({ subject, action }: Clause, early: Clause): string {
  return `${subject === early.subject ? 'it' : lowerFirstWord(subject)} ${action}`;
}

/** Compares what `mutate` does to a Pod with what the book's does. */
function describeMutation(
  pod: string,
  changes: readonly FieldChange[],
  old: readonly FieldChange[],
): string | undefined {
  const added = changes.flatMap((change) => {
    const other = old.find(({ path }) => path === change.path);
    if (other && JSON.stringify(other.value) === JSON.stringify(change.value)) return [];
    return { ...change, was: other ? other.value : change.was };
  });
  const name = added.find(({ path }) => path === 'metadata.name');
  if (name?.value) return `\`mutate\` now renames ${pod} to ${name.value}.`;
  const [given, taken] = [added.filter((each) => !isRemoval(each)), added.filter(isRemoval)].map(
    formatFields,
  );
  const actions = [given && `gives ${pod} ${given}`, taken && `takes ${taken} from ${given ? 'it' : pod}`];
  if (given || taken) return `\`mutate\` now ${actions.filter(Boolean).join(', and ')}.`;
  const dropped = old.filter(({ path }) => !changes.some((change) => change.path === path));
  return dropped.length > 0 ? `\`mutate\` no longer gives ${pod} ${formatFields(dropped)}.` : undefined;
}

function describeScores({ pod, scores }: EventOf<'scored'>, old: readonly NodeScore[]): string {
  const oldPointsOf = (node: string): number | undefined => old.find((each) => each.node === node)?.points;
  const changed = scores.filter(({ node, points }) => points !== oldPointsOf(node));
  const ruledOut = changed.filter(({ points }) => points === undefined).map(({ node }) => node);
  if (ruledOut.length > 0 && ruledOut.length === changed.length)
    return `\`filter\` now rules out ${ruledOut.length === scores.length ? 'every node' : formatList(ruledOut)} for ${pod}.`;
  const [first, ...others] = changed.filter(({ points }) => points !== undefined);
  if (!first) return `The scheduler now scores other nodes for ${pod}, or scores them in another order.`;
  const start = `${first.node} now gets ${formatPoints(first.points ?? 0)} point${first.points === 1 ? '' : 's'} for ${pod}`;
  const rest = others.map(({ node, points = 0 }) => `${node} gets ${formatPoints(points)}`);
  rest.push(...ruledOut.map((node) => `${node} is ruled out`));
  if (rest.length > 0) return `${formatList([start, ...rest])}.`;
  const was = oldPointsOf(first.node);
  return `${start}, instead of ${was === undefined ? 'being ruled out' : formatPoints(was)}.`;
}

/** Returns undefined if the event's own clause already has the value that has changed. */
function describeChangedAction(event: ChapterEvent, was: ChapterEvent): string | undefined {
  if (event.type === 'sent' && was.type === 'sent')
    return `sends ${was.pod} ${describeFields(diffFields(was.body, event.body))}`.trim();
  if (event.type !== 'stored' || was.type !== 'stored') return undefined;
  const { object, by } = event;
  const { name } = object.metadata;
  const [node, oldNode] = [object.spec?.nodeName, was.object.spec?.nodeName];
  if (by.part === 'scheduler' && node && oldNode && node !== oldNode)
    return `binds ${name} to ${node} instead of ${oldNode}`;
  if (by.part !== 'kubelet') return `stores ${name} ${describeFields(diffFields(was.object, object))}`;
  if (hasStatus(object) && statusOf(object) !== statusOf(was.object)) return undefined;
  return `reports ${name} ${describeFields(diffFields(was.object, object))}`;
}
