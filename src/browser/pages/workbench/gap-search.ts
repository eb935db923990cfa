/**
 * Looks in the background for ways around the reader's rule. It repeats their program in the second sandbox,
 * with the option `findGaps`, so the card's own run never waits for it.
 */
import { computed, type ReadonlySignal } from '@preact/signals';
import type { Program } from '../../../runtime/protocol.ts';
import type { GapSearch, GapState } from '../../pictures/close-ups/steps/admission/gaps.tsx';
import type { TrialTable } from '../../pictures/close-ups/steps/admission/rows.ts';
import type { Cell } from '../../widgets/cell/cell.ts';
import { runAside } from './run-aside.ts';

/**
 * A module that runs before the program. Replacing `clusterCreated` also keeps the trace from the page. After a
 * checkpoint, an edit cancels the search without starting a new worker, which would slow the edit's own run.
 */
const PRELUDE = `import { display, host } from '#engine';
host.clusterCreated = (cluster) => {
  const sendEach = cluster.sendEach.bind(cluster);
  cluster.sendEach = async (file, options) => {
    await host.checkpoint();
    const output = await sendEach(file, { ...options, findGaps: true });
    display({ search: cluster.trace.ofKind('trial.searched').at(-1).data });
    return output;
  };
};`;

/** A longer pause than between two keys, so that the search rarely competes with an edit's run for the CPU. */
const PAUSE_MS = 1_500;

const withGapSearch = ({ files, entry }: Program): Program => ({
  entry: 'one-pod-search.ts',
  files: {
    ...files,
    'one-pod-prelude.ts': PRELUDE,
    'one-pod-search.ts': `import './one-pod-prelude.ts';\nimport './${entry}';`,
  },
});

const mayRejectPods = ({ fileToCheck, rules, rows }: TrialTable): boolean =>
  fileToCheck !== undefined &&
  (rules.some(({ isValidating }) => isValidating) || rows.some(({ result }) => result === 'denied'));

/** @param isCurrent whether `table` and the card's run belong to the code in the editor */
export function searchForGaps(
  { store: { service, runtimes }, state }: Cell,
  table: ReadonlySignal<TrialTable | undefined>,
  isCurrent: ReadonlySignal<boolean>,
): ReadonlySignal<GapState> {
  const isWanted = computed(() => table.value !== undefined && mayRejectPods(table.value));
  const slot = service.want<GapSearch>('verdict', () => {
    const { status, program } = state.shown.value ?? {};
    if (!isCurrent.value || !isWanted.value || status !== 'done' || !program) return false;
    return {
      key: JSON.stringify(program),
      pauseMs: PAUSE_MS,
      graceMs: 0,
      async run({ signal }) {
        const search = (await runAside<GapSearch>(runtimes, withGapSearch(program), 'search', signal)).at(-1);
        if (!search) throw new Error('The search ended early.');
        return search;
      },
    };
  });
  return computed(() => {
    if (slot.failure.value) return 'failed';
    // Also say `running` while the reader types, so that the line doesn't come and go with each key.
    const isTyping =
      isWanted.value &&
      !isCurrent.value &&
      !!state.shown.value &&
      !state.isOutdated(state.shown.value.cell?.code);
    return slot.isPending.value || isTyping ? 'running' : slot.result.value;
  });
}
