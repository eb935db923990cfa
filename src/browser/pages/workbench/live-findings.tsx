import { computed } from '@preact/signals';
import type { VNode } from 'preact';
import type { Workbench } from '../../../explain/workbenches.ts';
import { useAnnouncement } from '../../base/dom/announce.ts';
import type { CloseUpState } from '../../pictures/close-ups/close-up-state.ts';
import { createFrameActions } from '../../pictures/close-ups/live-close-up.tsx';
import type { createPlayback } from '../../pictures/close-ups/playback.ts';
import { GapsContext } from '../../pictures/close-ups/steps/admission/gaps.tsx';
import { StartupsContext } from '../../pictures/close-ups/steps/admission/startups.ts';
import { renderOverStaticHtml } from '../../pictures/close-ups/take-over.ts';
import { isCurrent } from '../../state/run/run.ts';
import { pageProgress } from '../../state/saved-work/progress.ts';
import type { Cell } from '../../widgets/cell/cell.ts';
import { createGoalJudge, goalKeysOf } from '../../widgets/close-up/goal-tasks.ts';
import { classTask } from './class-task.ts';
import { withExampleMetric } from './example-metric.ts';
import { Findings } from './findings.tsx';
import { searchForGaps } from './gap-search.ts';
import { createSandboxPodChecker } from './run-aside.ts';
import { type RunStatus, waitsForRun } from './run-status.ts';
import { showSide } from './sides.ts';
import { startWith } from './starters.tsx';
import { checkStartups } from './startup-check.ts';
import { workbenchFactsOf } from './workbench-facts.ts';

interface Parts {
  readonly cell: Cell;
  readonly workbench: Workbench;
  readonly state: CloseUpState;
  readonly playback: ReturnType<typeof createPlayback>;
  readonly status: RunStatus;
}

const findingText = (): string =>
  Array.from(document.querySelectorAll('.finding :is(h2, p:has(.harm))'), (each) => each.textContent).join(
    ' ',
  );

export function editAt(cell: Cell, line?: number, column?: number, file = cell.source.key): void {
  showSide('code');
  void cell.editors.open(line, column, file);
}

async function addFigure(cell: Cell): Promise<void> {
  const added = withExampleMetric(cell.text.peek());
  if (!added) return;
  cell.replace('change', added.text);
  editAt(cell, added.line, 5, added.file);
}

export function showFindings(
  picture: HTMLElement,
  { cell, workbench, state, playback, status }: Parts,
): void {
  const { store, source } = cell;
  const { isSetAside, failed, failure, finalRun } = status;
  const actions = createFrameActions(
    { state: computed(() => state), set: (settings) => state.set(settings) },
    playback,
  );
  cell.tasks.judgeWith(createGoalJudge(workbench.step, cell, state));
  const keys = goalKeysOf(workbench.step, state.closeUp);
  const reached = computed(() => keys.map((key) => key in pageProgress().marker.value.solved));
  const canAddFigure = computed(() => withExampleMetric(cell.state.result.value?.code ?? '') !== undefined);
  const table = computed(() => workbenchFactsOf(playback.scene.value).table);
  const isDrawn = computed(() => !state.isPending.value && state.program.value === cell.text.value);
  const startups = checkStartups(store.service, table, isDrawn, createSandboxPodChecker(store.runtimes));
  const hasRun = computed(() => isDrawn.value && isCurrent(cell.state.shown.value?.cell, cell.text.value));
  const gaps = searchForGaps(cell, table, hasRun);
  function LiveFindings(): VNode {
    const isOld = isSetAside.value || failed.value !== undefined;
    const isSettled = finalRun.value !== undefined && (!isOld || failure.value !== undefined);
    useAnnouncement(isSettled && findingText, finalRun.value);
    return (
      <StartupsContext.Provider value={startups.value}>
        <GapsContext.Provider value={gaps.value}>
          <Findings
            workbench={workbench}
            closeUp={state.closeUp}
            scene={playback.scene.value}
            clock={playback.clock}
            original={source.original}
            program={state.program.value}
            controlled={state.controlsText.value}
            label={state.label.value}
            isOld={isOld}
            isFrozen={failed.value !== undefined}
            waitsForRun={waitsForRun(cell)}
            error={failure.value}
            isPending={state.isPending.value}
            stop={state.isFillingIn.value ? () => state.stop() : undefined}
            isJudged={state.judgedScene.value !== undefined}
            reachedGoals={reached.value}
            task={classTask.value}
            actions={actions}
            starters={source.starters}
            onStart={(starter) => {
              // The starter's button is about to be removed, so move the focus to the result.
              picture.focus({ preventScroll: true });
              void startWith(cell, starter);
            }}
            onAddFigure={canAddFigure.value ? () => void addFigure(cell) : undefined}
            onEdit={(file) => editAt(cell, undefined, 1, file)}
          />
        </GapsContext.Provider>
      </StartupsContext.Provider>
    );
  }
  renderOverStaticHtml(<LiveFindings />, picture);
}
