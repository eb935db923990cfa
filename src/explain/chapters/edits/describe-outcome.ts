/** Says how Pods end up after an edit. Backticks mark code. */
import { code, count, formatList } from '../../words.ts';
import { clusterAt } from '../cluster-at.ts';
import { buildClause, formatClause, lowerFirstWord } from '../describe-moment.ts';
import type { FalseStatus } from '../pod-facts.ts';
import { describeFields } from './describe-fields.ts';
import type { Difference } from './differences.ts';
import { type Outcome, readStanding, type Standing } from './outcomes.ts';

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
 * Returns the sentences that follow a difference's cause.
 * @param others the other Pods' differences with the same outcome
 */
export function describeOutcome(difference: Difference, others: readonly Difference[]): string {
  const { outcome } = difference;
  if (outcome.type === 'refusal') return describeRefusal(difference, outcome, others);
  if (outcome.type !== 'detour') return `So ${summarizeOutcome(difference, others)}.`;
  const pods = new Pods([difference, ...others].map(podNameOf));
  const start = outcome.hasSecondCopy
    ? `The kubelet gets ${podNameOf(difference)} a second time, and in`
    : 'In';
  return `${start} the end, ${describeStanding(pods, outcome.standing)}, as before.`;
}

const podNameOf = ({ pod }: Difference): string => pod.now.name;

/** Returns a clause without its period, such as "redis goes to node-2". */
export function summarizeOutcome(difference: Difference, others: readonly Difference[]): string {
  const { outcome, cause, entry, pod } = difference;
  const all = [difference, ...others];
  const pods = new Pods(all.map(podNameOf));
  switch (outcome.type) {
    case 'renamed':
      return `the database has ${pods.names}, and no ${pod.book.name}`;
    case 'existence': {
      if (outcome.existence === 'stored') return `${pods.are} stored`;
      if (outcome.existence === 'deleted') return `${pods.are} deleted`;
      // Give the reason, unless the cause is that rejection.
      if (entry?.event.type !== 'rejected' || entry === cause.entry) return `${pods.are} never stored`;
      return `${pods.are} never stored. ${describeEntry(difference).slice(0, -1)}`;
    }
    case 'node':
      if (!outcome.node) return `${pods.do('stays')} without a node`;
      return `${pods.do('goes', 'go')} to ${outcome.node}${outcome.isKnown ? '' : ', which doesn’t exist'}`;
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
      const table = shown === claim ? '' : `. \`kubectl get pods\` shows the reason, ${code(shown)}`;
      return `the database has ${pods.names} as ${code(claim)}, although ${describeTruth(outcome.status)}${table}`;
    }
    case 'answer':
      return {
        'no-pod': `\`curl\` doesn’t find ${pods.names}`,
        'no-address': `\`curl\` finds no address for ${pods.names}`,
        unreachable: `\`curl\` can’t reach ${pods.names} at the stored address`,
        refused: `\`curl\` is refused at ${pods.names}`,
        welcome: `${pods.do('answers')} \`curl\``,
      }[outcome.result];
    case 'refusal':
      return lowerFirstWord(describeEntry(difference)).slice(0, -1);
    case 'fields':
      return `${pods.are} stored ${describeFields(outcome.changes)}`;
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

function describeEntry({ entry, pod }: Difference): string {
  return entry ? formatClause(buildClause(entry.event, clusterAt(pod.now.log, entry.moment - 1))) : '';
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
  return `${pods.have} a sandbox, but no container`;
}

function describeRefusal(
  difference: Difference,
  { worked }: Outcome & { type: 'refusal' },
  others: readonly Difference[],
): string {
  const { cause, entry, pod } = difference;
  const standing = describeStanding(new Pods([pod.now.name]), readStanding(pod.now));
  // A cause and a runtime's message already fill most of a caption.
  const isLong = entry !== cause.entry && entry?.event.type === 'runtime';
  const aftermath = {
    earlier: `The first try has worked${isLong ? '' : `, so ${standing}`}.`,
    later: 'A later try works.',
    'on a second copy': `It only works when the kubelet gets ${pod.now.name} a second time.`,
    never: `In the end, ${standing}.`,
  }[worked ?? 'never'];
  return [
    entry !== cause.entry && `So ${summarizeOutcome(difference, others)}.`,
    aftermath,
    others.length > 0 && `That also happens to ${formatList(others.map(podNameOf), 'and', 3)}.`,
  ]
    .filter(Boolean)
    .join(' ');
}

function describeStanding(pods: Pods, { existence, status, node, container }: Standing): string {
  if (existence !== 'stored') return `${pods.are} ${existence}`;
  if (!node) return `${pods.are} stored as ${code(status)}`;
  if (!container) return `${pods.do('goes', 'go')} to ${node}`;
  if (container === 'created') return `${pods.have} a container on ${node}`;
  return `${pods.are} ${container === 'running' ? 'running' : 'dead'} on ${node}`;
}
