/** Tells the store how the run of a step's card ends up, so that the Pod's status agrees with the verdict. */
import { computed, effect, signal } from '@preact/signals';
import { hasFailedRule } from '../../../explain/questions/half-typed.ts';
import type { Run } from '../../../explain/questions/run.ts';
import { sourceOf } from '../../pictures/close-ups/scene.ts';
import type { PageStore } from '../../state/run/page-store.ts';
import type { OutcomeMoment, PageRun } from '../../state/run/run.ts';
import type { StepRuns } from './step-runs.ts';

export function shareOutcome(store: PageStore, runs: StepRuns): void {
  const { card } = runs;
  const podMoments = signal<typeof import('../../pictures/close-ups/pod-moments.ts') | undefined>(undefined);
  const lastEnded = signal<PageRun | undefined>(undefined);
  store.latest.subscribe((run) => run?.status !== 'pending' && (lastEnded.value = run));
  // While the reader types, the picture keeps the last run that worked. But if a plugin or webhook throws, the
  // card says what Kubernetes does about that, and the terminal gets that run once they leave the editor.
  const failedRun = computed(() => {
    const run = lastEnded.value;
    const isHeldBack = run?.cell?.key === card.closeUp.program && run.id > (store.run.value?.id ?? 0);
    return isHeldBack && hasFailedRule(run.events) ? run : undefined;
  });
  effect(() => {
    if (card.hasRun.value || failedRun.value)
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
    const failed = card.showsOriginal.value ? undefined : failedRun.value;
    const judged = card.showsOriginal.value || failed ? undefined : runs.judgedLife.value;
    // Keep the old status along with the old verdict, so that a Pod that's about to crash isn't called Running.
    const shown = store.outcomeMoment.peek();
    if (judged === 'checking' && shown?.minutes !== undefined) return shown;
    const life = judged === 'checking' ? undefined : judged;
    const { at = 0, minutes } = life?.run.outcome ?? {};
    const read = (when: string, run: Run | undefined, position?: number): OutcomeMoment | undefined => {
      const moment = run
        ? podMoments.value?.readEndMoment(run, life?.key ?? drawnPod.value, position)
        : card.scene.value.endMoment;
      return moment && { ...moment, when, run, minutes, step, section: runs.section.value };
    };
    if (failed) return read('At the end', failed);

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
