/**
 * Draws what Kubernetes does about a plugin or hook that throws, once the reader has left the editor. While
 * they type, the store keeps the last run that worked.
 */

import { hasFailedRule } from '../../../explain/questions/half-typed.ts';
import { isCurrent } from '../../state/run/run.ts';
import type { Cell } from '../cell/cell.ts';

/** The debounce delay, which lets the focus settle, as when the reader switches to another file. */
const PAUSE_MS = 300;

export function drawFailedRuleOnLeave(cell: Cell): void {
  const { state, store, source, runs } = cell;
  let pause: ReturnType<typeof setTimeout> | undefined;
  const checkSoon = (): void => {
    clearTimeout(pause);
    pause = setTimeout(check, PAUSE_MS);
  };
  const check = (): void => {
    const [run, card] = [state.ended.peek(), document.getElementById(source.key)];
    const isHeldBack =
      run?.purpose === 'typing' && run.id !== state.shown.peek()?.id && store.isLatest(state);
    if (!isHeldBack || !isCurrent(run.cell, cell.text.peek()) || !hasFailedRule(run.events)) return;
    // An open call belongs to this run, so don't replace the run while the reader inspects it.
    if (runs.running.peek() || cell.playback.showsCall.peek()) return;
    const editor = document.activeElement?.closest('.editor, textarea');
    if (!editor || !card?.contains(editor)) void cell.run({ purpose: 'control' });
  };
  document.addEventListener('focusout', checkSoon);
  runs.running.subscribe(checkSoon);
  cell.playback.showsCall.subscribe(checkSoon);
}
