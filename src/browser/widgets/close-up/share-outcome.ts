/** Tells the store how the run of a step's card ends up, so that the Pod's status agrees with the verdict. */
import { computed, effect, signal } from '@preact/signals';
import type { Run } from '../../../explain/questions/run.ts';
import { sourceOf } from '../../pictures/close-ups/scene.ts';
import type { PageStore } from '../../state/run/page-store.ts';
import type { OutcomeMoment } from '../../state/run/run.ts';
import type { StepRuns } from './step-runs.ts';

export function shareOutcome(store: PageStore, runs: StepRuns): void {
  const { card } = runs;
  const podMoments = signal<typeof import('../../pictures/close-ups/pod-moments.ts') | undefined>(undefined);
  card.hasRun.subscribe((hasRun) => {
    if (hasRun)
      import('../../pictures/close-ups/pod-moments.ts').then(
        (module) => (podMoments.value = module),
        console.warn,
      );
  });
  const drawnPod = computed(() => store.pictureMoment.value?.pod);
  const drawnStep = computed(() => store.pictureMoment.value?.step);

  const readOutcome = (): OutcomeMoment | undefined => {
    const step = drawnStep.value;
    if (!step || runs.part.value !== 'card' || runs.laterPicture.value?.isChosen) return undefined;
    const life = card.showsOriginal.value ? undefined : runs.judgedLife.value;
    // Keep the old status along with the old verdict, so that a Pod that's about to crash isn't called Running.
    if (life === 'checking') return store.outcomeMoment.peek();
    const { at = 0, minutes } = life?.run.outcome ?? {};
    const read = (when: string, run: Run | undefined, position?: number): OutcomeMoment | undefined => {
      const moment = run
        ? podMoments.value?.readEndMoment(run, life?.key ?? drawnPod.value, position)
        : card.scene.value.endMoment;
      return moment && { ...moment, when, run, minutes, step, section: runs.section.value };
    };

    // After a command, the terminal's cluster keeps running, and the status follows it.
    const live = card.showsOriginal.value ? undefined : store.run.value;
    const hasMovedOn = store.isClusterChanged.value || (live?.typed.at(-1)?.endedAt ?? 0) > at;
    if (live?.cell?.key === card.closeUp.program && hasMovedOn) return read('Now', live);
    if (!life) return read('At the end', sourceOf(card.scene.value)?.run);
    return read(
      `After ${minutes} minutes`,
      life.run,
      life.run.events.findLast((event) => event.at <= at)?.id,
    );
  };

  effect(() => {
    try {
      store.outcomeMoment.value = readOutcome();
    } catch (error) {
      // A reader's program can put anything into its trace.
      console.warn(error);
      store.outcomeMoment.value = undefined;
    }
  });
}
