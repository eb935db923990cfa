/** The night's card. Its program plays the manifest, and everything on the page derives from that run. */
import { computed, type ReadonlySignal, signal } from '@preact/signals';
import { render, type VNode } from 'preact';
import { whileOpening } from '../../../browser/base/dom/opening.ts';
import { load } from '../../../browser/base/loading/load.ts';
import { firstError } from '../../../browser/state/run/run.ts';
import { Draft } from '../../../browser/state/saved-work/draft.ts';
import { readMarker } from '../../../browser/state/saved-work/marker.ts';
import type { PageWork } from '../../../browser/state/saved-work/page-work.ts';
import { CardButtons, CardText } from '../../../browser/widgets/cell/card.tsx';
import { CardResult } from '../../../browser/widgets/cell/card-output.tsx';
import type { Cell } from '../../../browser/widgets/cell/cell.ts';
import { type CellElement, createCell, showCard } from '../../../browser/widgets/cell/cell-element.tsx';
import { FIRST_DAY_KEY, puzzleKey, puzzles } from '../../../explain/first-day/puzzles.ts';
import { NIGHT } from '../../../explain/night.ts';
import type { TaskStatus } from '../../../explain/task-status.ts';
import { fileIn } from '../../../runtime/card-text.ts';
import type { Output } from '../../../runtime/protocol.ts';
import type { EventName } from '../core/report.ts';
import { Outcomes } from './outcomes.tsx';
import type { Night } from './play.ts';
import { NightVerdict } from './verdict.tsx';

const importEdits = () => import('./manifest.ts');

const nightIn = (outputs: readonly Output[] = []): Night | undefined =>
  outputs.flatMap((each) =>
    each.kind === 'view' && each.view.kind === 'object' ? (each.view.value as Night) : [],
  )[0];

/** Returns the reader's `pod.yaml` with its Service, if they've solved the last puzzle. */
async function copyOwnManifest(work: PageWork): Promise<string | undefined> {
  const lastPuzzle = puzzles.at(-1);
  if (!lastPuzzle || !(puzzleKey(lastPuzzle) in readMarker().solved)) return undefined;
  const firstDay = new Draft({ key: FIRST_DAY_KEY, original: '' });
  const [{ withService }] = await Promise.all([load('your Pod', importEdits), firstDay.load(work)]);
  return withService(fileIn(firstDay.text.peek(), 'pod.yaml') ?? '');
}

function statusOf({ isWon, problem, workload, failures }: Night): TaskStatus {
  const { key } = NIGHT;
  if (isWon) return { key, state: 'done', sentence: 'Solved.' };
  if (problem) return { key, state: workload ? 'near miss' : 'has an error', sentence: problem.message };
  return { key, state: 'trying', sentence: failures[0]?.title ?? '' };
}

/** Offers to wrap the Pod, because indenting it by hand teaches nothing. */
function WrapButton({ cell, night }: { cell: Cell; night: ReadonlySignal<Night | undefined> }): VNode | null {
  const wrap = async ({ currentTarget }: MouseEvent): Promise<void> => {
    // This button is about to go, so the focus moves to the one that stays.
    (currentTarget as Element).parentElement?.querySelector<HTMLElement>('.run')?.focus();
    const wrapped = (await load('the Deployment', importEdits)).wrapInDeployment(cell.text.peek());
    if (wrapped) cell.replace('change', wrapped);
  };
  return night.value?.workload?.kind === 'Pod' && night.value.workload.name === 'intranet' ? (
    <button type="button" class="wrap" onClick={wrap}>
      Wrap it in a Deployment
    </button>
  ) : null;
}

export function openNight(element: CellElement, place: HTMLElement): void {
  const ownStart = signal<string | undefined>(undefined);
  const cell = createCell(element, {
    isManifestOnly: true,
    comparison: 'none',
    scrollsCode: true,
    reruns: { pauseMs: 600 },
    reset: { findText: () => ownStart.value },
    async readWork(work) {
      ownStart.value = await copyOwnManifest(work).catch(() => undefined);
      if (ownStart.value && cell.draft.history.peek().length === 0) cell.draft.write(ownStart.value);
    },
  });
  const { state } = cell;
  const night = computed(() => nightIn(state.result.value?.outputs));
  // The reader's choice of an event only holds for one result. The next one starts at its worst event.
  const picked = signal<{ night: Night | undefined; event: EventName } | undefined>(undefined);
  const event = computed(() =>
    picked.value && picked.value.night === night.value
      ? picked.value.event
      : (night.value?.failures[0]?.event ?? 'rollout'),
  );
  const root = new URL(place.dataset['rootUrl'] ?? '', document.baseURI).href;

  showCard(element, ({ colors }) => (
    <>
      <CardText cell={cell} colors={colors} />
      <CardButtons cell={cell}>
        <WrapButton cell={cell} night={night} />
      </CardButtons>
      {firstError(state.resultRun.value) && <CardResult cell={cell} />}
      <NightVerdict cell={cell} night={night} event={event} root={root} />
    </>
  ));
  const pick = (chosen: EventName): void => void (picked.value = { night: night.peek(), event: chosen });
  render(<Outcomes cell={cell} night={night} event={event} pick={pick} />, place);
  cell.tasks.judgeWith({
    keys: [NIGHT.key],
    judge: (result) => result && night.value && [statusOf(night.value)],
    hasStarted: () => cell.runs.wasUsedByReader,
  });
  // A permalink's text waits for Run.
  if (!/^#v\d+\./.test(location.hash))
    void whileOpening(cell.whenOpen()).then(() => cell.run({ purpose: 'page' }));
}
