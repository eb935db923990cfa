/** Lists the "beats" of each scene in the story: its animation steps, with their order and duration. */
import { CONTROLLERS, SCHEDULER, targetsOf } from '../../../../explain/story/interventions/intervention.ts';
import type { StoryContainer, StoryScene, StoryWrite } from '../../../../explain/story/story.ts';
import { type Cast, rejectingGateOf, writesTo } from './cast.ts';
import { type Beat, buildTimeline, type Timeline } from './timeline.ts';

const beat = (key: unknown, name: string, seconds: number, at?: number): Beat => ({ key, name, seconds, at });

/** The most beats in a scene on the node. Events without a beat are animated by their simulated time. */
const MAX_BEATS = 7;

export function buildStoryTimeline(cast: Cast): Timeline {
  const reached = cast.story.scenes.filter(({ state }) => state !== 'unreached');
  return buildTimeline(
    reached.map((scene) => {
      const beats = beatsOf(cast, scene);
      const ending = scene.state === 'stuck' ? [beat('verdict', 'Stuck', 0.6, scene.to)] : [];
      const runsOn =
        scene.kind === 'watch' && cast.story.interventions?.some((each) => /^(?:stop|pause) /.test(each));
      return {
        id: scene.id,
        beats: [
          ...beats,
          ...ending,
          ...epilogueOf(cast, scene).map((each) => ({ ...each, isEpilogue: true })),
        ],
        runsOn: Boolean(runsOn),
      };
    }),
  );
}

/**
 * Returns the beats after a scene's main ones: the effects of the reader killing the process (`kill`) or
 * disconnecting the node (`cut`), or the final `kubectl get pods`.
 */
function epilogueOf(
  { story: { aftermath, interventions, page } }: Cast,
  { kind, state }: StoryScene,
): Beat[] {
  const isCut = targetsOf(interventions, 'cut').length > 0;
  const isNoticed = aftermath?.noticedAt !== undefined;
  if (kind === 'process' && aftermath && !isCut)
    return [beat('kill', 'Killed', 1.6), ...(isNoticed ? [beat('revive', 'Restarted', 2.2)] : [])];
  if (kind !== 'report' || state !== 'done') return [];
  if (aftermath && isCut)
    return [
      beat('cut', 'Disconnected', 1.4),
      ...(isNoticed ? [beat('notice', 'NotReady', 2.4)] : []),
      ...(aftermath.evictedAt === undefined ? [] : [beat('evict', aftermath.status, 3)]),
    ];
  return [
    beat('home', 'Laptop', 1.4),
    beat('get', 'get pods', 1.8),
    ...(page ? [beat('visit', 'curl', 2.2)] : []),
  ];
}

/**
 * Finds the write that creates an object in the ownership chain. Level 0 is the submitted object, and the Pod
 * is last.
 */
export function creationOf(cast: Cast, level: number): StoryWrite | undefined {
  const { owners, writes } = cast.story;
  const owner = owners[level];
  return owner
    ? writes.find(({ kind, name }) => kind === owner.kind && name === owner.name)
    : writesTo(cast, cast.pod).find(({ creates }) => creates);
}

/** Returns the scheduler's last write to the story's Pod: its binding, or why it's unschedulable. */
export const decisionOf = (cast: Cast): StoryWrite | undefined =>
  writesTo(cast, cast.pod).findLast(({ author }) => author === 'scheduler');

/** Returns the kubelet's status updates for the story's Pod during a scene. */
export const reportsIn = (cast: Cast, { from, to }: Pick<StoryScene, 'from' | 'to'>): StoryWrite[] =>
  writesTo(cast, cast.pod).filter(
    ({ author, storedAt }) => author === 'kubelet' && storedAt > from && storedAt <= to,
  );

/**
 * Whether the reader paused the component that handles this level of the ownership chain (see `creationOf`).
 */
export const isPausedAt = ({ story: { interventions, owners } }: Cast, level: number): boolean =>
  targetsOf(interventions, 'pause').some((name) =>
    level === owners.length ? name === SCHEDULER : level === 0 && name === CONTROLLERS,
  );

/**
 * Returns the beats of an outage: an older Pod keeps serving, and then a paused component restarts and
 * relists.
 */
function outageBeatsOf(cast: Cast, level: number): Beat[] {
  const { story, pod } = cast;
  const podWaits = level === story.owners.length && pod?.boundAt !== pod?.storedAt;
  const lastRequest = podWaits && story.olderPod?.requests.at(-1);
  return [
    ...(lastRequest ? [beat('serve', 'Served', 4, lastRequest.at)] : []),
    ...(isPausedAt(cast, level)
      ? [
          beat('wake', 'Started', 1, story.owners[level]?.madeAt ?? pod?.decidedAt),
          beat('relist', 'Listed', 2.4),
        ]
      : []),
  ].map((each) => ({ ...each, isUnhurried: true }));
}

function beatsOf(cast: Cast, scene: StoryScene): Beat[] {
  const { story, pod } = cast;
  const { passage, request } = story;
  const isStuck = scene.state === 'stuck';
  const decision = decisionOf(cast);
  switch (scene.kind) {
    case 'send':
      return [
        beat('type', 'Typed', 0.9),
        ...(passage
          ? [beat('build', 'Written', 1.1, passage.sentAt * 0.9), beat('send', 'Sent', 1.3, passage.sentAt)]
          : story.verdict?.isIntended
            ? [beat('build', 'Written', 1.1)]
            : []),
      ];
    case 'check': {
      const gate = rejectingGateOf(passage) ?? 5;
      return [
        beat('enter', gate < 2 ? 'Stopped' : 'Allowed', 1.9, passage?.gates[1]?.at),
        ...(gate > 2 ? [beat('fill', 'Filled in', 0.8)] : []),
        ...(passage?.webhook ? [beat('hook', 'Webhook', 1.4, passage.webhook.at)] : []),
        ...(gate > 2 ? [beat('pass', 'Checked', 1.7, scene.to)] : []),
        ...(isStuck ? [beat('answer', 'Answered', 1.6, passage?.answeredAt)] : []),
      ];
    }
    case 'store':
      if (isStuck) return [beat('hang', 'Waiting', 3, passage?.answeredAt), beat('answer', 'Answered', 1.6)];
      return [
        beat('carry', 'In etcd', 1.4),
        beat('save', 'Stored', 1.3, scene.to),
        beat('answer', 'Answered', 1.8),
      ];
    case 'watch':
      return [
        beat('copy 0', 'Copied', 3.2, isStuck || isPausedAt(cast, 0) ? undefined : scene.to),
        ...outageBeatsOf(cast, 0),
      ];
    case 'owners': {
      const level = (scene.owner ?? 0) + 1;
      const write = creationOf(cast, level);
      if (!write || isStuck)
        return story.podPassage ? [beat('attempt', 'Rejected', 3.4, story.podPassage.answeredAt)] : [];
      const hasWaited = write.sentAt - scene.from > 1_000_000;
      return [
        ...(hasWaited ? [beat('wait', 'Due', 1.2, write.sentAt)] : []),
        beat(write, 'Written', 4.2, write.storedAt),
        beat(`copy ${level}`, 'Copied', 2.4),
        ...outageBeatsOf(cast, level),
      ];
    }
    case 'schedule':
      return [
        beat('filter', 'Filtered', 1.4),
        ...(isStuck
          ? [beat(decision ?? 'wait', 'Reported', 3, decision?.storedAt)]
          : [beat('score', 'Scored', 2), beat('pick', 'Picked', 0.5, pod?.decidedAt)]),
      ];
    case 'bind':
      return [
        ...(decision ? [beat(decision, 'Written', 3.6, decision.storedAt)] : []),
        ...(isStuck ? [] : [beat('hear', 'Copied', 2.6, pod?.heardAt), beat('open', 'On the node', 0.9)]),
      ];
    case 'request':
      return [
        ...(request?.listedAt === undefined
          ? []
          : [beat('list', 'Listed', 3, request.listedAt), beat('rule', 'Rule', 2, request.ruleAt)]),
        beat('ask', 'Sent', 1, request?.sentAt),
        ...(request?.pod === undefined ? [] : [beat('route', 'Delivered', 2.2, request.endedAt)]),
      ];
    default:
      return nodeBeatsOf(cast, scene);
  }
}

/** Returns the beats of a scene on the node, in chronological order. */
function nodeBeatsOf(cast: Cast, scene: StoryScene): Beat[] {
  const { pod, containers } = cast;
  if (!pod) return [];
  const isLast = scene.kind === 'report';
  const reports = reportsIn(cast, scene);
  const newStatusOf = ({ storedAt }: StoryWrite): string | undefined =>
    pod.statuses.find(({ at }) => at === storedAt)?.status;
  const mounts = pod.volumes.flatMap(({ mountedAt }) => mountedAt ?? []);
  const happened = [
    beat('mount', 'Mounted', 1, mounts.length ? Math.max(...mounts) : undefined),
    beat('tray', 'Sandbox', 1.1, pod.sandbox.askedAt),
    beat('cable', 'Address', 1.2, pod.sandbox.cabledAt),
    beat('pause', 'pause', 0.9, pod.sandbox.readyAt),
    ...containers.flatMap((container) => containerBeatsOf(container, container === cast.main)),
  ].filter(({ at }) => at !== undefined && at > scene.from && at <= scene.to);
  const reportBeats = [...new Set([reports.at(-1), reports[0]])].flatMap((write) =>
    write
      ? [
          beat(
            write,
            isLast && write === reports.at(-1) ? (newStatusOf(write) ?? 'Reported') : 'Reported',
            isLast ? 3.6 : 1.8,
            write.storedAt,
          ),
        ]
      : [],
  );
  const most = MAX_BEATS - Number(scene.state === 'stuck') - Number(isLast);
  const beats = [...reportBeats.slice(0, 1), ...happened, ...reportBeats.slice(1)]
    .slice(0, most)
    .sort((a, b) => (a.at ?? 0) - (b.at ?? 0));
  // Pods that start later, such as a StatefulSet's, catch up in fast motion.
  const lateBy = Math.max(...cast.story.pods.map(({ statuses }) => statuses.at(-1)?.at ?? 0), scene.to);
  const areOthersLate =
    isLast && scene.state === 'done' && cast.story.pods.length > 1 && lateBy > (beats.at(-1)?.at ?? 0);
  if (areOthersLate) beats.push(beat('others', 'All Pods', lateBy - scene.from > 500_000 ? 5 : 1, lateBy));
  return beats.length > 0 ? beats : [beat(`wait ${scene.id}`, 'Done', 0.6, scene.to)];
}

/** Returns the key of one of a container's beats. `run` is the index of the restart or probe. */
export const containerBeatKey = (
  action: 'ask' | 'pull' | 'create' | 'start' | 'exit' | 'probe',
  { name }: StoryContainer,
  run = 0,
): string => `${action} ${name} ${run}`;

/** The probe results worth showing: the first one, and the first that differs from it. */
export const probesOf = ({ probes }: StoryContainer): StoryContainer['probes'] =>
  probes.filter(({ passed }, index) => probes.findIndex((other) => other.passed === passed) === index);

function containerBeatsOf(container: StoryContainer, isMain: boolean): Beat[] {
  const { pull, runs } = container;
  const layers = Math.min(7, pull?.layers.length ?? 0);
  const pullSeconds = pull?.failed ? 0.8 : isMain ? 1.4 + 0.6 * layers : 1.2 + 0.3 * layers;
  return [
    ...(isMain ? [beat(containerBeatKey('ask', container), 'Asked', 0.9, pull?.from)] : []),
    beat(containerBeatKey('pull', container), pull?.failed ? 'Refused' : 'Pulled', pullSeconds, pull?.to),
    ...(isMain ? [beat(containerBeatKey('create', container), 'Isolated', 7, runs[0]?.createdAt)] : []),
    ...runs
      .slice(0, 2)
      .flatMap(({ startedAt, exitedAt }, run) => [
        beat(
          containerBeatKey('start', container, run),
          run ? 'Restarted' : 'Started',
          isMain && !run ? 2 : 1,
          startedAt,
        ),
        beat(containerBeatKey('exit', container, run), 'Exited', 0.9, exitedAt),
      ]),
    ...probesOf(container).map(({ at }, probe) =>
      beat(containerBeatKey('probe', container, probe), 'Probed', 1.3, at),
    ),
  ];
}
