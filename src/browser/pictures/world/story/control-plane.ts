/**
 * Adds the control plane's traffic to a story frame: the submitted object, later writes, and watch events
 * ("copies"). A `level` is an index in the ownership chain, from the submitted object (0) to the Pod.
 */
import type { StoryPod, StoryWrite } from '../../../../explain/story/story.ts';
import { between, ease, mix, pulse } from '../../clock/motion.ts';
import { mixPoints, type Point, shifted, sideways } from '../../shapes/projection.ts';
import type { Tone } from '../../shapes/tone.ts';
import { DECK, DISK, ETCD, GATES, plotOf, type Station } from '../layout.ts';
import { WEBHOOK } from '../scenery/api-server.tsx';
import { wrapForScreen } from '../scenery/outside.tsx';
import type { WorldState } from '../state.ts';
import { STOPPING_DISTANCE, sendCopy, sendWrite } from '../traffic.ts';
import { creationOf, decisionOf, isPausedAt } from './beats.ts';
import { type Cast, controllerOf, rejectingGateOf, stationOf, writerOf, writesTo } from './cast.ts';
import type { Instant } from './timeline.ts';

/** Where the object waits after the API server's checks, on the `u` axis (from the laptop toward etcd). */
export const CHECKED_U = 400;
const MAX_STORED_PODS = 3;

const bars = (count: number, tone: Tone): Tone[] => Array<Tone>(count).fill(tone);

/**
 * Returns the colors of the lines on an object's icon, which show who wrote them: as sent, as filled in by
 * the API server, and as stored.
 */
function barsAt({ story }: Cast, level: number): { sent: Tone[]; filled: Tone[]; stored: Tone[] } {
  const isPod = level === story.owners.length;
  const sent = bars(3, level === 0 ? 'kubectl' : 'scheduler');
  const filled = [...sent, ...bars(isPod ? 3 : 2, 'server')];
  const webhook = (level === 0 ? story.passage : isPod ? story.podPassage : undefined)?.webhook;
  return { sent, filled, stored: webhook?.outcome === 'changed' ? [...filled, 'reader'] : filled };
}

/** Returns the submitted object's current position on the `u` axis. */
export function originalAt({ story }: Cast, { share }: Instant): number {
  const stop = (GATES[rejectingGateOf(story.passage) ?? -1] ?? Number.POSITIVE_INFINITY) - STOPPING_DISTANCE;
  const segmentEnds = { send: -40, enter: GATES[2] + 44, pass: CHECKED_U, carry: ETCD };
  return Object.entries(segmentEnds).reduce(
    (u, [key, to]) => mix(u, Math.min(to, stop), ease(share(key))),
    -150,
  );
}

/** Draws the submitted object on its way from the laptop to etcd, and the response. */
export function drawOriginal(state: WorldState, cast: Cast, moment: Instant): void {
  const { command, printed, passage, podPassage, etcd } = cast.story;
  const { share, isShown } = moment;
  const u = originalAt(cast, moment);
  const { sent, filled, stored } = barsAt(cast, 0);
  const typed = wrapForScreen(command.slice(0, Math.ceil(share('type') * command.length)));
  const hasAnswer = share('answer') >= 1 || (!passage && share('verdict') > 0);
  const answer = {
    text: printed.text.split('\n', 1)[0] ?? '',
    tone: passage?.storedAt === undefined ? 'bad' : 'good',
  } as const;
  state.screen = hasAnswer ? [...typed, answer] : typed;
  state.hasWebhook = Boolean(passage?.webhook ?? podPassage?.webhook);
  state.disks = etcd.map((_, member) =>
    state.stopped.has(`disk ${member}`)
      ? 0
      : between(share('save'), member / etcd.length, (member + 1) / etcd.length),
  );
  if (isShown('send') || isShown('enter')) state.roads['kubectl'] = between(u, -160, 10);
  if (isShown('enter') || isShown('carry')) state.checkedTo = u;
  if (share('answer') > 0) state.rejectingGate = rejectingGateOf(passage);
  if (share('build') > 0 && share('carry') < 1) {
    const z = DECK * between(u, 10, 37) + (DISK[2] - DECK) * between(u, ETCD - 80, ETCD);
    state.movers.push({
      key: 'original',
      at: mixPoints([-230, -40, 50], [u, 0, z], ease(share('build'))),
      cargo: { shape: 'document', bars: share('hook') > 0.8 ? stored : share('fill') > 0.5 ? filled : sent },
      size: ease(between(share('build'), 0, 0.6)) * (1 + 0.2 * pulse(share('fill'))),
    });
  }
  if (pulse(share('hook')) > 0) {
    const tone = passage?.webhook?.outcome === 'rejected' && share('hook') > 0.5 ? 'bad' : 'reader';
    const at = mixPoints([WEBHOOK[0], 50, 52], shifted(WEBHOOK, 0, 0, 34), pulse(share('hook')));
    state.movers.push({ key: 'hook', at, cargo: { shape: 'slip', tone }, size: 0.5 });
  }
  if (pulse(share('answer')) > 0) {
    const along = mix(Math.min(u, CHECKED_U), -150, ease(share('answer')));
    state.movers.push({
      key: 'answer',
      at: [along, 0, DECK * between(along, 10, 37)],
      cargo: { shape: 'slip', tone: answer.tone },
      size: 0.8,
    });
  }
}

/**
 * Returns a write's progress, from 0 to 1. Other Pods' writes move together with the main Pod's matching
 * write, if they're close in time.
 */
function shareOfWrite(cast: Cast, moment: Instant, write: StoryWrite): number {
  const index = write.kind === 'Pod' ? cast.drawnPods.findIndex(({ name }) => name === write.name) : -1;
  if (index < 0) return moment.share(write, write.storedAt, 2.5);
  const ordinal = writesTo(cast, cast.drawnPods[index]).indexOf(write);
  const same = cast.drawnPods.map((pod) => writesTo(cast, pod)[ordinal]);
  return moment.shareAmong(
    same[0],
    same.map((each) => each?.storedAt),
    index,
  );
}

const toneOfWrite = ({ story }: Cast, write: StoryWrite): Tone => {
  const { verdict } = story;
  if (write.storedAt === verdict?.at && write.kind === 'Pod' && verdict.obstacle !== 'probe') return 'bad';
  return write.author === 'controller' ? 'scheduler' : write.author;
};

/**
 * Draws the writes and the stored objects. When zoomed in on a node (`isClose`), writes start slowly to stay
 * in view.
 */
export function drawWrites(state: WorldState, cast: Cast, moment: Instant, isClose: boolean): void {
  const { story, drawnPods } = cast;
  const stored = new Set<StoryWrite>();
  const followed = writesTo(cast, cast.pod);
  for (const [index, write] of story.writes.entries()) {
    const from = writerOf(cast, write);
    if (!from || (write.kind === 'Pod' && !drawnPods.some(({ name }) => name === write.name))) continue;
    const share = index === 0 ? Math.floor(moment.share('carry')) : shareOfWrite(cast, moment, write);
    if (share >= 1) stored.add(write);
    if (index === 0) continue;
    const level =
      write.kind === 'Pod' ? story.owners.length : story.owners.findIndex(({ kind }) => kind === write.kind);
    const objectBars = barsAt(cast, level);
    const twin =
      write.kind === 'Pod'
        ? followed[story.writes.filter(({ name }) => name === write.name).indexOf(write)]
        : write;
    sendWrite(state, from, {
      key: `write ${index}`,
      share: isClose ? share ** 2.5 : share,
      isLit: moment.isShown(isClose ? write : twin),
      ...(write.creates
        ? {
            cargo: { shape: 'document', bars: objectBars.sent },
            filled: { shape: 'document', bars: objectBars.stored },
          }
        : { cargo: { shape: 'slip', tone: toneOfWrite(cast, write) } }),
    });
  }
  sendWrite(state, controllerOf(cast, story.owners.length - 1), {
    key: 'attempt',
    share: moment.share('attempt'),
    isLit: true,
    cargo: { shape: 'document', bars: barsAt(cast, story.owners.length).sent },
    rejectedBy: rejectingGateOf(story.podPassage) ?? GATES.length - 1,
  });
  drawStoredObjects(state, cast, moment, stored);
}

/** Draws the stored objects in a row above etcd: the owners, and then the first few Pods. */
function drawStoredObjects(
  state: WorldState,
  cast: Cast,
  moment: Instant,
  stored: ReadonlySet<StoryWrite>,
): void {
  const { owners, writes } = cast.story;
  const changes = (pod: StoryPod): Tone[] => {
    const all = writesTo(cast, pod).filter((write) => !write.creates && stored.has(write));
    return [...all.slice(0, -1).slice(0, 3), ...all.slice(-1)].map((write) => toneOfWrite(cast, write));
  };
  const pods = cast.drawnPods
    .slice(0, MAX_STORED_PODS)
    .filter((pod) => stored.has(writesTo(cast, pod)[0] as StoryWrite));
  const row = [
    ...owners.flatMap((_, level) =>
      stored.has(creationOf(cast, level) as StoryWrite) ? [barsAt(cast, level).stored] : [],
    ),
    ...pods.map((pod) => [...barsAt(cast, owners.length).stored, ...changes(pod)]),
  ];
  if (row.length === 0 && stored.has(writes[0] as StoryWrite)) row.push(barsAt(cast, 0).stored);
  for (const [index, tones] of row.entries())
    state.movers.push({
      key: `stored ${index}`,
      at: row.length > 1 ? sideways([ETCD, 0, 112], (index - (row.length - 1) / 2) * 50) : DISK,
      cargo: { shape: 'document', bars: tones },
      size: row.length > 1 ? 0.88 : 1 + 0.55 * ease(moment.share('save')),
      on: 'etcd',
    });
}

/**
 * Returns the component that acts on the object at `level`: a controller, or the scheduler for an unbound
 * Pod.
 */
export function actorFor(cast: Cast, level: number): Station | undefined {
  if (level < cast.story.owners.length) return controllerOf(cast, level);
  return cast.pod && cast.pod.boundAt !== cast.pod.storedAt ? cast.layout.scheduler : undefined;
}

/**
 * Returns the components that get a watch event for the object at `level`. A bare Pod also goes to the
 * controllers, as on a real cluster, although the engine only starts them on demand.
 */
function othersWatching(cast: Cast, level: number): Station[] {
  const { story, layout } = cast;
  if (story.owners.length === 0) return [layout.scheduler, ...layout.controllers];
  const write = story.writes.indexOf(creationOf(cast, level) as StoryWrite);
  return story.watchers
    .filter(({ role, copies }) => role !== 'kubelet' && copies.some((copy) => copy.write === write))
    .flatMap(({ name }) => stationOf(cast, name) ?? []);
}

export function drawCopies(state: WorldState, cast: Cast, moment: Instant): void {
  const { story, layout, drawnPods } = cast;
  for (let level = 0; level <= story.owners.length; level++) {
    const key = `copy ${level}`;
    const actor = actorFor(cast, level);
    const cargo = { shape: 'copy', bars: barsAt(cast, level).stored } as const;
    const isLit = moment.isShown(key);
    const times = level < story.owners.length ? [0] : drawnPods.map(({ storedAt }) => storedAt);
    const actorsKey = isPausedAt(cast, level) ? 'relist' : key;
    for (const [pile] of times.entries()) {
      const share = moment.shareAmong(actorsKey, times, pile);
      if (actor && !state.stopped.has(actor.id) && (moment.share(actorsKey) > 0 || pile > 0))
        sendCopy(state, actor, { key: `${key} ${pile}`, cargo, share, isLit, pile: Math.min(pile, 2) });
    }
    // The other watchers of this kind get a copy too, but don't act on it.
    for (const other of othersWatching(cast, level))
      if (other !== actor && !state.stopped.has(other.id))
        sendCopy(state, other, { key: `${key} ${other.id}`, cargo, share: moment.share(key), isLit });
  }
  const bound: Tone[] = [
    ...barsAt(cast, story.owners.length).stored,
    ...bars(decisionOf(cast) ? 1 : 0, 'scheduler'),
  ];
  for (const [index, pod] of drawnPods.entries()) {
    const kubelet = plotOf(layout, pod.node)?.kubelet;
    const share = moment.shareAmong(
      'hear',
      drawnPods.map(({ heardAt }) => heardAt),
      index,
    );
    const pile = Math.min(2, drawnPods.slice(0, index).filter(({ node }) => node === pod.node).length);
    if (kubelet)
      sendCopy(state, kubelet, {
        key: `hear ${index}`,
        cargo: { shape: 'copy', bars: bound },
        share,
        isLit: moment.isShown('hear'),
        pile,
      });
  }
}

/** Returns a point on a component's path to the API server where a write is visible when zoomed out. */
export const slipOn = ({ road }: Station): Point => road.at(1 - 235 / road.length);

/** Draws a finished write as a slip of paper at `at`, so that a still picture shows it. */
export function leaveSlip(state: WorldState, cast: Cast, write: StoryWrite, at: Point): void {
  state.movers.push({
    key: `left ${write.by}`,
    at,
    cargo: { shape: 'slip', tone: toneOfWrite(cast, write) },
    size: 0.9,
  });
}
