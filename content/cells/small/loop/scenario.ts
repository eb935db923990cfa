import { replicaSet } from '../../../../src/compact/driver/manifests.ts';
import { hasLabels, type KubeObject } from '../../../../src/compact/objects.ts';
import type { ReplicaSet } from '../../../../src/compact/replica-set.ts';
import { play, type Stage } from '../grading/play.ts';
import { type Judge, namesOf, ofKind } from '../grading/seen.ts';
import { SlowController, WATCHES } from './slow-controller.ts';

const controller = new SlowController();

const podsOf = (app: string, pods: KubeObject[]): string[] =>
  namesOf(pods.filter((pod) => hasLabels(pod, { app })));

/** The check's controller never deletes, so a Pod too many stays in view. */
const rightCount =
  (app: string, whyTooFew: () => string): Judge =>
  ({ pods, objects }) => {
    const sets = ofKind('ReplicaSet', objects) as ReplicaSet[];
    const wanted = sets.find(({ metadata }) => metadata.name === app)?.spec.replicas ?? 0;
    const { length } = podsOf(app, pods);
    if (length === wanted) return undefined;
    const why =
      length > wanted
        ? 'Two calls to work() ran at the same time. Both saw that a Pod was missing, and both created one.'
        : whyTooFew();
    return `${app} asks for ${wanted} Pod${wanted === 1 ? '' : 's'}, and has ${length || 'none'}. ${why}`;
  };

function whyAsleep(which: keyof typeof WATCHES): string {
  const { watched, worked } = controller;
  if (worked.size > 0) return 'Your loop gave work() an old copy of web, from before this change.';
  if (watched.has(WATCHES[which]))
    return `Your loop watches ${which}, but didn't call work() after this change.`;
  const more = watched.size > 0 ? ' A watch never ends, so any code after await api.watch never runs.' : '';
  return `Your loop isn't watching ${which}, which is ${WATCHES[which]} here.${more}`;
}

let [labels, replicas] = [0, 1];

/** These two wake the loop, and leave it nothing to write. A write would wake it again, and hide a lost change. */
const touchSet = (): string => `kubectl label replicaset web change-${++labels}=yes`;
const touchPod = (): string => `kubectl label pod redis change-${++labels}=yes`;

const scaleUp = (): string => `kubectl scale replicaset web --replicas ${++replicas}`;
const deletePod = (pods: KubeObject[], app = 'web'): string => `kubectl delete pod ${podsOf(app, pods)[0]}`;

const wakes = (which: keyof typeof WATCHES, command: (pods: KubeObject[]) => string): Stage => ({
  goal: which === 'other' ? 'starts, and wakes when a Pod changes' : 'loses no change',
  commands: (pods) => [command(pods)],
  judge: (seen) =>
    rightCount('web', () => whyAsleep(which))(seen) ??
    (controller.worked.size > 0 ? undefined : whyAsleep(which)),
});

const race = (why: string, commands: Stage['commands']): Stage => ({
  goal: 'loses no change',
  commands: (pods) => [...commands(pods), 'resume'],
  judge: rightCount('web', () => why),
});

const LOST =
  'The change came during a round, after work() had counted the Pods. Your loop needs to do another round when that one ends.';
const LOST_LATER =
  'Your loop did an extra round for one change, but lost the change that came during that round.';
const LOST_IN_LIST =
  'The change came while your loop was waiting for its list, so that list was out of date. Your loop needs to do another round.';
const SHARED =
  'The scheduler calls loop too, with /pods as own and /nodes as other. Use those parameters, and keep your variables inside the function.';
let mayShare = false;

const waiting = (pods: KubeObject[]): string | undefined =>
  pods.find(({ spec }) => !spec?.nodeName)?.metadata.name;

await play({
  own: 'loop',
  shell: controller.shell,
  showsOneStage: true,
  outcome: 'your loop **runs one call at a time, and loses no change**.',
  files: {
    'web.yaml': [replicaSet('web', 1)],
    'miner.yaml': [replicaSet('miner', 1, { app: 'miner', team: 'crypto' })],
    'shop.yaml': [replicaSet('shop', 1)],
    'blog.yaml': [replicaSet('blog', 1)],
  },
  explain(problem) {
    if (problem.includes('not iterable')) return `${problem} Is an await missing in front of api.list?`;
    return mayShare ? `${problem} ${SHARED}` : problem;
  },
  stages: [
    {
      goal: 'starts, and wakes when a Pod changes',
      commands: () => ['kubectl apply -f web.yaml', 'start controller'],
      judge: rightCount('web', () =>
        controller.watched.size === 1 && !controller.watched.has(WATCHES.own)
          ? whyAsleep('own')
          : "web was there when your loop started, but your loop didn't call work() for it.",
      ),
    },
    wakes('other', deletePod),
    wakes('other', () => 'kubectl run redis --image redis'),
    wakes('other', touchPod),
    {
      goal: 'never runs two rounds at once',
      commands: (pods) => ['pause work', deletePod(pods), touchSet(), 'resume'],
      judge: rightCount('web', () => whyAsleep('other')),
    },
    wakes('own', scaleUp),
    race(LOST, (pods) => ['pause work', touchSet(), deletePod(pods)]),
    race(LOST, (pods) => ['pause work', touchPod(), deletePod(pods)]),
    race(LOST, () => ['pause work', touchPod(), scaleUp()]),
    race(LOST, () => ['pause work', touchSet(), scaleUp()]),
    race(LOST_LATER, (pods) => ['pause work', touchSet(), touchPod(), 'step', deletePod(pods)]),
    race(LOST_LATER, (pods) => [
      'pause work',
      touchSet(),
      touchPod(),
      'step',
      touchPod(),
      'step',
      deletePod(pods),
    ]),
    race(LOST_IN_LIST, () => ['pause lists', touchPod(), scaleUp()]),
    {
      goal: 'takes the current objects in turn',
      commands: () => ['kubectl apply -f blog.yaml'],
      judge: rightCount('blog', () => "blog is a new ReplicaSet, and your loop didn't call work() for it."),
    },
    {
      goal: 'takes the current objects in turn',
      commands: (pods) => [deletePod(pods)],
      judge: rightCount('web', () => 'Your loop skipped web. A round calls work() for each object in own.'),
    },
    {
      goal: 'takes the current objects in turn',
      commands: () => ['pause work', touchPod(), 'resume'],
      judge: () =>
        controller.hasOverlapped
          ? "Two calls to work() ran at the same time. In the scheduler, they could give a node's last place to two Pods."
          : undefined,
    },
    {
      goal: 'takes the current objects in turn',
      commands: () => ['kubectl delete replicaset web blog', 'kubectl delete pods --all'],
      judge: ({ pods: [pod] }) =>
        pod &&
        `work() created ${pod.metadata.name}, although its ReplicaSet is deleted. Only call work() for objects that still exist.`,
    },
    {
      goal: 'goes on after an error',
      commands: () => [
        'kubectl apply -f miner.yaml',
        'kubectl apply -f shop.yaml',
        'kubectl delete pods --all',
      ],
      judge: rightCount(
        'shop',
        () =>
          'work() threw an error for miner, a ReplicaSet whose Pods are refused. Your loop then skipped shop, the next ReplicaSet. Put each call in api.attempt.',
      ),
    },
    {
      goal: 'goes on after an error',
      commands: (pods) => [deletePod(pods, 'shop')],
      judge: () =>
        controller.worked.has('miner')
          ? undefined
          : 'Your loop gave up on miner after an error. The cause may go away, so try miner again in each round.',
    },
    {
      goal: 'also runs the scheduler',
      commands() {
        mayShare = true;
        return ['kubectl delete replicaset miner', 'start scheduler', 'start kubelet node-1'];
      },
      judge: ({ pods }) =>
        waiting(pods) && `${waiting(pods)} still waits for a node, although node-1 has joined.`,
    },
    {
      goal: 'also runs the scheduler',
      commands: (pods) => [deletePod(pods, 'shop')],
      judge: ({ pods }) =>
        pods.length === 1 && !waiting(pods)
          ? undefined
          : "The ReplicaSet shop doesn't have its one Pod on node-1.",
    },
    {
      goal: 'also runs the scheduler',
      commands() {
        mayShare = false;
        // node-1 has room for three Pods, so the last one waits.
        return [...[1, 2, 3].map((n) => `kubectl run db-${n} --image redis`), 'kubectl delete pod db-1'];
      },
      judge: ({ pods }) =>
        waiting(pods) &&
        `${waiting(pods)} still waits, although deleting db-1 made room for it. A change to one object in own can matter to the others, so do a whole round, even after a deletion.`,
    },
  ],
});
