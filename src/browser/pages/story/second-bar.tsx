/** The whole run on one scale, in every scene: who has the Pod when, where the story is, and kubectl's STATUS. */

import { computed } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useMemo } from 'preact/hooks';
import { targetsOf } from '../../../explain/story/interventions/intervention.ts';
import type { SceneKind, Story } from '../../../explain/story/story.ts';
import { timeWords } from '../../../runtime/time-words.ts';
import type { Clock } from '../../pictures/clock/clock.ts';
import { clamp, mix } from '../../pictures/clock/motion.ts';
import { memo } from '../../pictures/shapes/memo.tsx';
import { rounded } from '../../pictures/shapes/projection.ts';
import type { Tone } from '../../pictures/shapes/tone.ts';
import { statusOf } from '../../pictures/world/story/cast.ts';
import type { Script } from '../../pictures/world/story/frame.ts';
import { type Instant, instantOf } from '../../pictures/world/story/timeline.ts';

/** A story that's stuck keeps at least this scale, so that it shows how little of the second it got through. */
const SHORTEST_MICROS = 1_100_000;
/** The shares of the bar that a name and a time need. */
const ROOM_FOR_NAME = 0.055;
const ROOM_FOR_TIME = 0.6;
/** New text needs a layout, so the time and STATUS aren't written in every frame. */
const READINGS_PER_SECOND = 10;

interface Stretch {
  readonly tone: Tone;
  readonly name: string;
  readonly from: number;
  readonly to: number;
}

function stretchesOf(story: Story): Stretch[] {
  const { scenes, passage, endsAt, interventions, owners, olderPod, aftermath } = story;
  const [pod] = story.pods;
  const end = (kind: SceneKind): number | undefined => scenes.findLast((each) => each.kind === kind)?.to;
  const isPaused = targetsOf(interventions, 'pause').length > 0;
  const waitsUntil = olderPod ? (pod?.boundAt ?? endsAt) : isPaused && (owners[0]?.madeAt ?? pod?.decidedAt);
  const turns: [Tone, string, number | undefined][] = [
    ['kubectl', 'kubectl', passage?.sentAt ?? endsAt],
    ['server', 'API server', end('store')],
    waitsUntil ? ['reader', 'waiting', waitsUntil] : ['scheduler', 'controllers', end('owners')],
    ['scheduler', 'scheduler', end('bind')],
    ['kubelet', 'kubelet', pod?.sandbox.askedAt ?? end('sandbox')],
    ['runtime', 'containerd', end('process')],
    ['kubelet', 'kubelet', endsAt],
    ['good', 'running', aftermath?.at],
    ['reader', targetsOf(interventions, 'cut').length > 0 ? 'disconnected' : 'killed', aftermath?.noticedAt],
    ['bad', 'the node is NotReady', aftermath?.evictedAt],
  ];
  let from = 0;
  return turns.flatMap(([tone, name, to = 0]) =>
    to > from ? { tone, name, from, to: (from = Math.min(to, lastTimeOf(story))) } : [],
  );
}

const lastTimeOf = ({ endsAt, aftermath }: Story): number =>
  aftermath?.evictedAt ?? aftermath?.noticedAt ?? aftermath?.at ?? endsAt;

/** The time at the bar's right end. */
export const lengthOf = (story: Story): number =>
  story.verdict ? Math.max(SHORTEST_MICROS, lastTimeOf(story) * 1.3) : lastTimeOf(story);

const percent = (share: number): string => `${(100 * share).toFixed(2)}%`;

const Scale = memo<{ story: Story }>(({ story }) => {
  const { verdict, pods } = story;
  const length = lengthOf(story);
  const boundAt = pods[0]?.boundAt;
  return (
    <>
      {stretchesOf(story).map(({ tone, name, from, to }) => (
        <i
          key={from}
          data-tone={tone}
          style={{ left: percent(from / length), width: percent((to - from) / length) }}
        >
          {(to - from) / length > ROOM_FOR_NAME && <b>{name}</b>}
        </i>
      ))}
      {verdict && (
        <i
          class="stuck"
          data-tone={verdict.isIntended ? 'reader' : 'bad'}
          style={{ left: percent(lastTimeOf(story) / length), right: 0 }}
        >
          <b>stuck</b>
        </i>
      )}
      {boundAt !== undefined && boundAt / length < ROOM_FOR_TIME && (
        <small data-tone="scheduler" style={{ left: percent(boundAt / length) }}>
          scheduled at {timeWords(boundAt)}
        </small>
      )}
      <small class="end">{timeWords(length)}</small>
    </>
  );
});

/** The time and the STATUS. After a `kill` or a `cut`, they go on beyond the story's end. */
export function readingOf(
  { pods: [pod], aftermath }: Story,
  { now, share }: Instant,
): { at: number; status: string; tone: Tone } {
  const hasBegun = share('kill') + share('cut') > 0;
  const { status = 'no Pod', isReady, isFailing } = statusOf(pod, hasBegun ? Number.POSITIVE_INFINITY : now);
  const tone = isReady || status === 'Completed' ? 'good' : isFailing ? 'bad' : 'quiet';
  if (!aftermath || !hasBegun) return { at: now, status, tone };
  const { at, noticedAt = at, evictedAt = noticedAt } = aftermath;
  const later = mix(mix(at, noticedAt, share('notice') + share('revive')), evictedAt, share('evict'));
  const hasChanged = aftermath.status !== status && Math.max(share('evict'), share('kill')) >= 1;
  return hasChanged ? { at: later, status: aftermath.status, tone: 'bad' } : { at: later, status, tone };
}

interface Props {
  readonly script: Script;
  readonly scene: string;
  readonly clock: Clock;
}

export function SecondBar({ script: { story, timeline }, scene, clock }: Props): ComponentChildren {
  const live = useMemo(() => {
    const readAt = (time: number) => readingOf(story, instantOf(timeline, scene, time));
    const share = computed(() => rounded(clamp(readAt(clock.time.value).at / lengthOf(story)), 3));
    const tick = computed(() => {
      const time = clock.time.value;
      const ticks = Math.ceil((clock.stops.value[Math.ceil(time)]?.seconds || 1) * READINGS_PER_SECOND);
      return Math.floor(time * ticks) / ticks;
    });
    return {
      reading: computed(() => readAt(tick.value)),
      future: computed(() => `transform:scaleX(${1 - share.value})`),
      thumb: computed(() => `transform:translateX(${percent(share.value)})`),
    };
  }, [story, timeline, scene, clock]);
  const { at, status, tone } = live.reading.value;
  return (
    <>
      <span class="now">{timeWords(at)}</span>
      <div class="second" aria-hidden="true">
        <Scale story={story} />
        <u style={live.future} />
        <s style={live.thumb} />
      </div>
      <p class="status" data-tone={tone}>
        <span>STATUS</span> <code>{status}</code>
      </p>
    </>
  );
}
