/** The parts of a card that draws its own result. Their code loads once there's something to show. */
import type { VNode } from 'preact';
import { useLazyModule } from '../../base/loading/use-lazy-module.ts';
import { loadResultView } from './card.tsx';
import type { Cell } from './cell.ts';
import type { ResultProps } from './result.tsx';

const loadCalls = () => import('./calls.tsx');

export function CardCalls({ cell }: { readonly cell: Cell }): VNode | undefined {
  const listed = cell.playback.calledRun.value?.calls ?? cell.playback.calls.value;
  const calls = useLazyModule('the calls', loadCalls, listed.length > 0);
  return calls && <calls.Calls cell={cell} />;
}

export function CardResult(props: ResultProps): VNode | undefined {
  const { runs, state } = props.cell;
  const result = state.result.value;
  const results = useLazyModule('the output', loadResultView, !!(result ?? runs.running.value));
  return result && results && <results.ResultView {...props} result={result} />;
}
