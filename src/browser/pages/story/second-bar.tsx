/** The whole run on one scale, in every scene: who has the Pod when, where the story is, and kubectl's STATUS. */
import type { ComponentChildren } from 'preact';
import type { SceneKind, Story } from '../../../explain/story/story.ts';
import { timeWords } from '../../../runtime/time-words.ts';
import { clamp, mix } from '../../pictures/clock/motion.ts';
import { memo } from '../../pictures/shapes/memo.tsx';
import type { Tone } from '../../pictures/shapes/tone.ts';
import { statusOf } from '../../pictures/world/story/cast.ts';
import type { Instant } from '../../pictures/world/story/timeline.ts';

/** A story that's stuck keeps at least this scale, so that it shows how little of the second it got through. */
const SHORTEST_MICROS = 1_100_000;
/** The shares of the bar that a name and a time need. */
const ROOM_FOR_NAME = 0.055;
const ROOM_FOR_TIME = 0.6;

interface Stretch {
  readonly tone: Tone;
  readonly name: string;
  readonly from: number;
  readonly to: number;
}

function stretchesOf({ scenes, pods: [pod], passage, endsAt, interventions, owners }: Story): Stretch[] {
  const end = (kind: SceneKind): number | undefined => scenes.findLast((each) => each.kind === kind)?.to;
  const isPaused = interventions?.some((each) => each.startsWith('pause '));
  const turns: [Tone, string, number | undefined][] = [
    ['kubectl', 'kubectl', passage?.sentAt ?? endsAt],
    ['server', 'API server', end('store')],
    isPaused
      ? ['reader', 'waiting', owners[0]?.madeAt ?? pod?.decidedAt]
      : ['scheduler', 'controllers', end('owners')],
    ['scheduler', 'scheduler', end('bind')],
    ['kubelet', 'kubelet', pod?.sandbox.askedAt ?? end('sandbox')],
    ['runtime', 'containerd', end('process')],
    ['kubelet', 'kubelet', endsAt],
  ];
  let from = 0;
  return turns.flatMap(([tone, name, to = 0]) =>
    to > from ? { tone, name, from, to: (from = Math.min(to, endsAt)) } : [],
  );
}

const lengthOf = ({ endsAt, verdict }: Story): number =>
  verdict ? Math.max(SHORTEST_MICROS, endsAt * 1.3) : endsAt;

const percent = (share: number): string => `${(100 * share).toFixed(2)}%`;

const Scale = memo<{ story: Story }>(({ story }) => {
  const { verdict, endsAt, pods } = story;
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
          style={{ left: percent(endsAt / length), right: 0 }}
        >
          <b>stuck</b>
        </i>
      )}
      {boundAt !== undefined && boundAt / length < ROOM_FOR_TIME && (
        <small data-tone="scheduler" style={{ left: percent(boundAt / length) }}>
          {timeWords(boundAt)}: the deciding is over
        </small>
      )}
      <small class="end">{timeWords(length)}</small>
    </>
  );
});

/** The time and the STATUS. After a `kill` or a `cut`, they go on beyond the story's end. */
function readingOf(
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

export function SecondBar({
  story,
  moment,
}: {
  readonly story: Story;
  readonly moment: Instant;
}): ComponentChildren {
  const { at, status, tone } = readingOf(story, moment);
  const share = clamp(at / lengthOf(story)).toFixed(3);
  return (
    <>
      <span class="now">{timeWords(at)}</span>
      <div class="second" aria-hidden="true">
        <Scale story={story} />
        <u style={{ scale: `${1 - Number(share)} 1` }} />
        <s style={{ translate: `${100 * Number(share)}cqi` }} />
      </div>
      <p class="status" data-tone={tone}>
        <span>STATUS</span> <code>{status}</code>
      </p>
    </>
  );
}
