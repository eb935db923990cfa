/** The course's notes, which explain the answers that differ from a real cluster's. */
import { hasLabels } from '../objects.ts';
import type { ReplicaSet } from '../replica-set.ts';
import { ifFails, ifMatches, type NoteRule } from './notes.ts';
import type { Terminal } from './terminal.ts';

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

export const COURSE_NOTES: NoteRule<Terminal>[] = [
  ifFails(/only has Pods|have a resource type/, 'This cluster has just three kinds of objects.'),
  ifMatches(/unable to drain/, DRAIN),
  ifMatches(/\n\S+ unchanged$/m, UNCHANGED),
  ({ printed }, terminal) => {
    const sets = printed.join('\n').matchAll(/^replicaset\S* "(.+)" deleted/gm);
    return [...sets].some(([, name]) => hasPods(name, terminal)) && PODS_STAY;
  },
];

/** Whether a deleted ReplicaSet has left Pods behind. */
function hasPods(name: string | undefined, terminal: Terminal): boolean {
  const set = terminal.typed
    .flatMap(({ entries }) => entries)
    .filter((entry) => entry.kind === 'write')
    .findLast(({ key }) => key === `replicasets/${name}`)?.after as ReplicaSet | undefined;
  const labels = set?.spec.selector.matchLabels;
  return terminal.objects('Pod').some((pod) => labels && hasLabels(pod, labels));
}
