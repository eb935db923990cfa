/** Explains the answers that differ from a real cluster's. */
import { hasLabels } from '../objects.ts';
import type { ReplicaSet } from '../replica-set.ts';
import type { Note } from './store-log.ts';
import type { Terminal, Typed } from './terminal.ts';

const OTHER_KINDS = {
  words: 'This cluster has just three kinds of objects.',
  needsPlayground: true,
};

const DRAIN =
  "`drain` refuses Pods that don't name an owner, and our " +
  'controller only gives them labels. Our API server has no ' +
  'evictions, either. The node is cordoned now, so use ' +
  '`kubectl delete pod` for the rest.';

const UNCHANGED =
  'Did you edit the file? Each edit runs all your commands ' +
  'again, so the first `apply` already had the new file. To ' +
  'change a running ReplicaSet, use `kubectl scale`, or ' +
  '`kubectl set image rs/web nginx=nginx:1.29`.';

const PODS_STAY =
  "The ReplicaSet's Pods stay. In Kubernetes, each Pod names " +
  'its owner, and a garbage collector deletes it with that ' +
  'owner. You could write one in `custom.ts`.';

export function noteOn({ printed, failed }: Typed, terminal: Terminal): Note | undefined {
  const text = printed.join('\n');
  if (failed && /only has Pods|have a resource type/.test(text)) return OTHER_KINDS;
  if (text.includes('unable to drain')) return { words: DRAIN };
  if (/^\S+ unchanged$/m.test(text)) return { words: UNCHANGED };
  const sets = text.matchAll(/^replicaset\S* "(.+)" deleted/gm);
  if ([...sets].some(([, name]) => hasPods(name, terminal))) return { words: PODS_STAY };
  return undefined;
}

/** Whether a deleted ReplicaSet has left Pods behind. */
function hasPods(name: string | undefined, terminal: Terminal): boolean {
  const set = terminal.typed
    .flatMap(({ entries }) => entries)
    .filter((entry) => entry.kind === 'write')
    .findLast(({ key }) => key === `replicasets/${name}`)?.after as ReplicaSet | undefined;
  const labels = set?.spec.selector.matchLabels;
  return terminal.objects('Pod').some((pod) => labels && hasLabels(pod, labels));
}
