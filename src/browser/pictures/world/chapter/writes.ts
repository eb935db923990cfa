/** Draws a write on its way to the database. One write can span several rows, such as `mutated` and `stored`. */
import type { ChapterEvent } from '../../../../compact/chapters/chapter-log.ts';
import type { KubeObject } from '../../../../compact/objects.ts';
import type { EventOf } from '../../../../explain/chapters/cluster-at.ts';
import { clamp, ease, mix } from '../../clock/motion.ts';
import type { Tone } from '../../shapes/tone.ts';
import { GATES } from '../layout.ts';
import type { Cargo, WorldState } from '../state.ts';
import { STOPPING_DISTANCE } from '../traffic.ts';
import { ADMISSION_GATES, type ChapterStage, stationOf } from './stage.ts';

type WriteEvent = EventOf<'sent' | 'status-dropped' | 'mutated' | 'rejected' | 'stored' | 'deleted'>;

const MUTATE = GATES[ADMISSION_GATES.mutate];
const SENT_BARS: readonly Tone[] = ['kubectl', 'kubectl', 'kubectl'];
export const REJECTED_BARS: readonly Tone[] = ['bad', 'bad', 'bad'];

/** Returns a stored Pod's bars, in the colors of the components that have written to it. */
export function barsOf({ spec, status }: KubeObject): Tone[] {
  const bars: Tone[] = [...SENT_BARS, 'server'];
  if (spec?.nodeName) bars.push('scheduler');
  if (status?.reason || (status?.phase ?? 'Pending') !== 'Pending') bars.push('kubelet');
  return bars;
}

/** Returns how far into the API server's hall a write has come after an event. */
export function stopOf(event: ChapterEvent): number {
  if (event.type === 'sent') return -30;
  if (event.type === 'status-dropped') return GATES[3];
  if (event.type === 'mutated') return MUTATE + 44;
  if (event.type !== 'rejected') return Infinity;
  return GATES[event.at === 'server' ? 3 : ADMISSION_GATES[event.at]] - STOPPING_DISTANCE;
}

interface WriteProgress {
  readonly event: WriteEvent;
  /** The events before `event`. */
  readonly earlier: readonly ChapterEvent[];
  /** Whether the write is about a Pod that isn't stored. */
  readonly isNew: boolean;
  readonly share: number;
}

export function drawWrite(
  state: WorldState,
  stage: ChapterStage,
  { event, earlier, isNew, share }: WriteProgress,
): void {
  const { id, tone, road, write } = ('by' in event && stationOf(stage, event.by)) || stage.kubectl;
  const passed = earlier.slice(
    earlier.findLastIndex(({ type }) => type !== 'sent' && type !== 'mutated' && type !== 'status-dropped') +
      1,
  );
  const distanceAfter = (events: readonly ChapterEvent[]): number =>
    clamp(road.length + Math.max(...events.map(stopOf)), 0, write.length);
  const distance = mix(
    distanceAfter(passed),
    distanceAfter([...passed, event]),
    mix(share, ease(share), 0.5),
  );
  const at = write.at(distance / write.length);
  state.roads[id] = clamp(distance / road.length);
  state.checkedTo = distance > road.length ? at[0] : 0;
  if (share >= 1 && 'object' in event) {
    state.disks = [1];
    return;
  }
  const isRejected = event.type === 'rejected' && share >= 1;
  if (isRejected && event.at !== 'server') state.rejectingGate = ADMISSION_GATES[event.at];
  const isMutated = state.checkedTo > MUTATE && [...passed, event].some(({ type }) => type === 'mutated');
  // A POST carries a whole document, even if its name is taken.
  const cargo: Cargo =
    isNew || (passed[0] ?? event).type === 'sent'
      ? {
          shape: 'document',
          bars: isRejected ? REJECTED_BARS : isMutated ? [...SENT_BARS, 'server'] : SENT_BARS,
        }
      : { shape: 'slip', tone: isRejected || event.type === 'deleted' ? 'bad' : tone };
  state.movers.push({ key: 'write', at, cargo, size: 1.25 });
}
