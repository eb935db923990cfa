/**
 * A timeline of the story's whole run, which usually takes about a second. It shows which component handles
 * the Pod when, the playback position, and the Pod's STATUS in kubectl.
 */

import { computed } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useMemo } from 'preact/hooks';
import { targetsOf } from '../../../explain/story/interventions/intervention.ts';
import type { SceneKind, Story } from '../../../explain/story/story.ts';
import { formatClusterTime } from '../../../runtime/format-time.ts';
import type { Clock } from '../../pictures/clock/clock.ts';
import { clamp, mix } from '../../pictures/clock/motion.ts';
import { memo } from '../../pictures/shapes/memo.tsx';
import { rounded } from '../../pictures/shapes/projection.ts';
import type { Tone } from '../../pictures/shapes/tone.ts';
import { statusOf } from '../../pictures/world/story/cast.ts';
import type { StoryScript } from '../../pictures/world/story/frame.ts';
import { type Instant, instantOf } from '../../pictures/world/story/timeline.ts';

/**
 * The timeline's minimum length for a stuck run, which shows how early it stopped compared with a normal run.
 */
const SHORTEST_MICROS = 1_100_000;
/** A segment only gets a label if it's wider than this fraction of the timeline. */
const LABELED_WIDTH_MIN = 0.055;
/** The "scheduled at" label is only shown if it starts before this fraction of the timeline. */
const SCHEDULED_LABEL_START_MAX = 0.6;
/**
 * How often the time and STATUS are updated. Changing the text in every frame would force too many layouts.
 */
const READINGS_PER_SECOND = 10;

interface Segment {
  readonly tone: Tone;
  readonly name: string;
  readonly from: number;
  readonly to: number;
}

function buildSegments(story: Story): Segment[] {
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

/** Returns the time at the timeline's right end, in microseconds. */
export const timelineLengthOf = (story: Story): number =>
  story.verdict ? Math.max(SHORTEST_MICROS, lastTimeOf(story) * 1.3) : lastTimeOf(story);

const percent = (share: number): string => `${(100 * share).toFixed(2)}%`;

const Scale = memo<{ story: Story }>(({ story }) => {
  const { verdict, pods } = story;
  const length = timelineLengthOf(story);
  const boundAt = pods[0]?.boundAt;
  return (
    <>
      {buildSegments(story).map(({ tone, name, from, to }) => (
        <i
          key={from}
          data-tone={tone}
          style={{ left: percent(from / length), width: percent((to - from) / length) }}
        >
          {(to - from) / length > LABELED_WIDTH_MIN && <b>{name}</b>}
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
      {boundAt !== undefined && boundAt / length < SCHEDULED_LABEL_START_MAX && (
        <small data-tone="scheduler" style={{ left: percent(boundAt / length) }}>
          scheduled at {formatClusterTime(boundAt)}
        </small>
      )}
      <small class="end">{formatClusterTime(length)}</small>
    </>
  );
});

/**
 * Returns the time and the Pod's STATUS at a point in the animation. If the reader killed the process
 * (`kill`) or disconnected the node (`cut`), they continue past the story's normal end.
 */
export function readTimeAndStatus(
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
  readonly script: StoryScript;
  readonly scene: string;
  readonly clock: Clock;
}

export function RunTimeline({ script: { story, timeline }, scene, clock }: Props): ComponentChildren {
  const live = useMemo(() => {
    const readAt = (time: number) => readTimeAndStatus(story, instantOf(timeline, scene, time));
    const share = computed(() => rounded(clamp(readAt(clock.time.value).at / timelineLengthOf(story)), 3));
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
      <span class="now">{formatClusterTime(at)}</span>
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
