/** Says how Pods end up after an edit. Backticks mark code. */
import { UNNAMED_POD } from '../../../compact/chapters/pod-name.ts';
import { programIn } from '../../../compact/cluster/images.ts';
import { capitalized, code, count, formatList } from '../../words.ts';
import { clusterAt } from '../cluster-at.ts';
import { buildClause, lowerFirstWord } from '../describe-moment.ts';
import type { FalseStatus } from '../pod-facts.ts';
import { describeFields, isRemoval, nounOf } from './describe-fields.ts';
import type { Difference } from './differences.ts';
import { type History, type HistoryEntry, isRefusal } from './history.ts';
import { type Outcome, readStanding, type Standing, stopsPod } from './outcomes.ts';

/** A longer message is left to the log. */
const DETAIL_LENGTH_MAX = 80;

/** The Pods that share an outcome, as the subject of a sentence. */
class Pods {
  readonly names: string;
  readonly #isPlural: boolean;

  constructor(names: readonly string[]) {
    this.names = formatList(names, 'and', 3);
    this.#isPlural = names.length > 1;
  }

  /** Picks a word for one Pod or for several. */
  pick(singular: string, plural: string): string {
    return this.#isPlural ? plural : singular;
  }

  /** Returns the names with a verb, as in "nginx goes" or "nginx and redis go". */
  do(singular: string, plural = singular.slice(0, -1)): string {
    return `${this.names} ${this.pick(singular, plural)}`;
  }

  get are(): string {
    return this.do('is', 'are');
  }

  get have(): string {
    return this.do('has', 'have');
  }
}

/**
 * Returns the sentence that follows a difference's cause, without its period.
 * @param others the other Pods' differences with the same outcome
 * @param cause the sentence before, whose fields needn't be listed again
 */
export function describeOutcome(
  difference: Difference,
  others: readonly Difference[],
  cause: string,
): string {
  const { outcome } = difference;
  if (outcome.type === 'refusal') return describeRefusal(difference, outcome, others);
  const summary = summarizeOutcome(difference, others, cause);
  if (outcome.type !== 'detour') return `So ${summary}${stopsPod(outcome) ? explainHalt(difference) : ''}`;
  const start = outcome.hasSecondCopy
    ? `The kubelet gets ${podNameOf(difference)} a second time, and in`
    : 'In';
  return `${start} the end, ${summary}, as before`;
}

/** Names the refusal that has stopped a Pod, unless the cause is that refusal. */
function explainHalt({ outcome, cause, pod }: Difference): string {
  const type = outcome.type === 'existence' ? 'rejected' : 'runtime';
  const refusal = pod.now.entries.findLast((entry) => isRefusal(entry) && entry.event.type === type);
  // A Pod with a container, or one that was stored, has got past any refusal.
  const isPast =
    type === 'runtime'
      ? pod.now.facts.sandbox?.container
      : readStanding(pod.now).existence !== 'never stored';
  if (!refusal || refusal === cause.entry || isPast) return '';
  return `, because ${refusal.event.type === 'runtime' ? refusal.event.refusal : describeEntry(refusal, pod.now)}`;
}

/** Whether a Pod has an nginx that would answer in Kubernetes, but that isn't its first container. */
const isNginxSidelined = ({ facts }: History): boolean =>
  (facts.stored?.spec?.containers ?? []).findIndex(({ image }) => programIn(image) === 'nginx') > 0;

const podNameOf = ({ pod }: Difference): string => (pod.now.name === UNNAMED_POD ? pod.book : pod.now).name;

/** Returns a clause without its period, such as "redis goes to node-2". */
export function summarizeOutcome(difference: Difference, others: readonly Difference[], cause = ''): string {
  const { outcome, entry, pod } = difference;
  const all = [difference, ...others];
  const pods = new Pods(all.map(podNameOf));
  switch (outcome.type) {
    case 'renamed':
      return `the database has ${pods.names} in place of ${pod.book.name}`;
    case 'existence':
      return `${pods.are} ${outcome.existence}`;
    case 'node': {
      const { node, isKnown, isScored } = outcome;
      if (!node) return `${pods.do('stays')} without a node`;
      if (!isKnown) return `${pods.are} assigned to ${node}, which doesn’t exist`;
      if (isScored) return `${pods.do('goes', 'go')} to ${node}`;
      const hasScheduler = 'scheduler.ts' in pod.now.files;
      return `${pods.are} assigned to ${node}, ${hasScheduler ? 'without `filter` or `score` being asked' : 'but nothing happens there yet'}`;
    }
    case 'hosts':
      return `${pods.are} ${outcome.isStored ? 'prepared' : 'deleted, but still'} on ${formatList(outcome.hosts)}`;
    case 'removed':
      return `${pods.are} gone from ${outcome.node}${outcome.isStored ? ', but still in the database' : ''}`;
    case 'no-host':
      return `${pods.do('gets')} no sandbox or container`;
    case 'container':
      return describeContainer(pods, outcome);
    case 'false-status': {
      const { claim, shown } = outcome.status;
      const table = shown === claim ? '' : `, and \`kubectl get pods\` shows the reason, ${code(shown)}`;
      return `the database has ${pods.names} as ${code(claim)}, although ${describeTruth(outcome.status)}${table}`;
    }
    case 'answer':
      return {
        'no-pod': `\`curl\` doesn’t find ${pods.names}`,
        'no-address': `\`curl\` finds no address for ${pods.names}`,
        unreachable: `\`curl\` can’t reach ${pods.names} at the stored address`,
        refused: `\`curl\` is refused at ${pods.names}${isNginxSidelined(pod.now) ? ', because our nodes only run a Pod’s first container' : ''}`,
        welcome: `${pods.do('answers')} \`curl\``,
      }[outcome.result];
    case 'refusal':
      return entry ? describeEntry(entry, pod.now) : '';
    case 'fields': {
      const fields = describeFields(outcome.changes);
      const nouns = [...new Set(outcome.changes.map(({ path }) => nounOf(path)))];
      const isRemoved = outcome.changes.every(isRemoval);
      const plural = nouns.length > 1 ? 'fields' : `${nouns[0]?.replace(/s$/, 'se')}s`;
      if (others.some((each) => JSON.stringify(each.outcome) !== JSON.stringify(outcome)))
        return `${pods.are} stored with ${isRemoved ? 'fewer' : 'other'} ${plural}`;
      if (!cause.includes(fields.replace(/^\w+ /, ''))) return `${pods.are} stored ${fields}`;
      const reference = outcome.changes.length > 1 ? `those ${plural}` : `that ${nouns[0]}`;
      return `${pods.are} stored ${isRemoved ? 'without' : 'with'} ${reference}`;
    }
    case 'detour':
      return describeStanding(pods, outcome.standing);
  }
}

export const describeTruth = ({ truth }: FalseStatus): string =>
  ({
    'not started': 'nothing has started',
    running: 'the container runs',
    exited: 'the container has exited',
    pulled: 'the pull has worked',
  })[truth];

/** Describes an event for the middle of a sentence. */
function describeEntry({ event, moment }: HistoryEntry, { log }: History): string {
  const { subject, action, detail } = buildClause(event, clusterAt(log, moment - 1));
  return `${lowerFirstWord(subject)} ${action}${detail && detail.length <= DETAIL_LENGTH_MAX ? ` (${detail})` : ''}`;
}

function describeContainer(
  pods: Pods,
  { state, restarts, newAddress }: Outcome & { type: 'container' },
): string {
  const after = restarts > 0 ? `, after ${count(restarts, 'restart')}` : '';
  if (state === 'running' && newAddress) return `${pods.are} running in a new sandbox, at ${newAddress}`;
  if (state === 'running') return `${pods.are} running${after && ' again'}${after}`;
  if (state === 'exited')
    return restarts > 0
      ? `${pods.do('gets')} ${count(restarts, 'restart')}, but ${pods.pick('ends', 'end')} up dead`
      : `${pods.do('ends')} up dead`;
  if (state === 'created' && newAddress) return `${pods.are} removed and prepared again, at ${newAddress}`;
  if (state === 'created') return `${pods.have} a ${restarts > 0 ? 'new ' : ''}container that doesn’t start`;
  return `${pods.do('gets')} a sandbox, but no container`;
}

function describeRefusal(
  difference: Difference,
  { worked }: Outcome & { type: 'refusal' },
  others: readonly Difference[],
): string {
  const { cause, entry, pod } = difference;
  const standing = describeStanding(new Pods([pod.now.name]), readStanding(pod.now));
  const aftermath = {
    earlier: `the first try has worked${entry === cause.entry ? `, so ${standing}` : ''}`,
    later: 'a later try works',
    'on a second copy': `it only works when the kubelet gets ${pod.now.name} a second time`,
    never: `in the end, ${standing}`,
  }[worked ?? 'never'];
  const start = entry?.event.type === 'status-dropped' ? 'But' : 'So';
  const sentence =
    entry === cause.entry
      ? capitalized(aftermath)
      : `${start} ${summarizeOutcome(difference, others)}, ${worked ? `but ${aftermath}` : `and ${standing}`}`;
  return others.length > 0
    ? `${sentence}, and the same goes for ${new Pods(others.map(podNameOf)).names}`
    : sentence;
}

function describeStanding(pods: Pods, { existence, status, node, container }: Standing): string {
  if (existence !== 'stored') return `${pods.are} ${existence}`;
  if (!node) return `${pods.are} stored as ${code(status)}`;
  if (!container) return `${pods.are} assigned to ${node}`;
  if (container === 'created') return `${pods.have} a container on ${node}`;
  return `${pods.are} ${container === 'running' ? 'running' : 'dead'} on ${node}`;
}
