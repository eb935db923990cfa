/** Asks the full cluster about the card's run, whenever that has gaps. */
import { computed, type ReadonlySignal } from '@preact/signals';
import { SandboxError } from '../../../runtime/failure.ts';
import type { ChapterCard } from './chapter-card.ts';
import type { FullResult } from './page-state.ts';
import type { PicturedRun } from './pictured-run.ts';

/** The engine takes longer than a keystroke, so it waits to see whether another one follows. */
const PAUSE_MS = 100;

/** Fails as a run's download does, so that the run service tries again, and the caption can say so. */
const downloadFullCluster = () =>
  import('./ask-full-cluster.ts').catch(() => {
    throw new SandboxError({ reason: 'download', path: 'the full cluster' });
  });

/** The result is undefined if the run has no gaps, and always belongs to the current value of `own`. */
export function watchFullResult(
  { cell, bookFiles }: ChapterCard,
  own: ReadonlySignal<PicturedRun>,
): ReadonlySignal<FullResult | undefined> {
  const key = computed(() => {
    const { files, log, isOld } = own.value;
    const isNeeded = log.gaps && !log.isCutOff && !isOld && !cell.origin.value.waitsForRun;
    return isNeeded && JSON.stringify([files, log.commands.map(({ line }) => line)]);
  });
  const slot = cell.store.service.want('picture', () => {
    const [asked, { files = {}, edited, log }, origin] = [key.value, own.peek(), cell.origin.peek()];
    if (!asked) return false;
    return {
      key: asked,
      pauseMs: PAUSE_MS,
      async run(ticket) {
        const { askFullCluster } = await downloadFullCluster();
        const result = await askFullCluster({ files, edited, log }, bookFiles, (program) => {
          ticket.throwIfStale();
          return cell.store.runner.run({ program, purpose: 'outlook', origin, signal: ticket.signal });
        });
        return { asked, result };
      },
    };
  });
  return computed(() => {
    const last = slot.lastResult.value;
    if (!key.value) return undefined;
    // Compare the keys here, because the slot only learns about a new run in an effect.
    return last?.asked === key.value ? last.result : slot.failure.value ? FAILED : RUNNING;
  });
}

const [FAILED, RUNNING] = [{ kind: 'failed' }, { kind: 'running' }] as const;
