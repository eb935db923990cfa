/**
 * The "Calls" row below a card's code, which lists the calls to the reader's function. It highlights the call
 * that the picture is playing, and clicking a call opens its details.
 */

import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { groupBy } from '../../../explain/group-by.ts';
import type { ReaderCall } from '../../../explain/questions/calls.ts';
import { tickedRulesOf } from '../../../explain/step-rules.ts';
import { ruleFileOf } from '../../../runtime/parse-card.ts';
import type { RecordedCall } from '../../../runtime/protocol.ts';
import { loadForAction } from '../../base/loading/load.ts';
import type { Cell } from './cell.ts';

const SHOWN_AT_FIRST = 6;

/** Groups calls with the same input and result, so that they're listed once. */
const groupIdenticalCalls = (calls: readonly ReaderCall[]): ReaderCall[][] =>
  groupBy(calls, ({ callee, object, input, result, detail }) => [callee, object, input, result, detail]);

/**
 * Picks the calls to list before the reader clicks "more". For a scheduler plugin, these are one Pod's calls:
 * the Pod in the picture, or else one whose nodes got different results.
 */
function pickInitialCalls(calls: readonly ReaderCall[], drawnPod: string | undefined): readonly ReaderCall[] {
  const perNode = calls.filter(({ object, input }) => object !== input);
  const first =
    perNode.find(({ object }) => object === drawnPod) ??
    perNode.find(
      (call, at) => call.event === perNode[at + 1]?.event && call.result !== perNode[at + 1]?.result,
    );
  return first ? calls.filter(({ object }) => object === first.object) : calls;
}

const isSameCall = (
  { callee, object, input, kind, result }: ReaderCall,
  recorded: RecordedCall | undefined,
): boolean =>
  callee === recorded?.callee &&
  object === recorded.object &&
  input === recorded.input &&
  (kind === recorded.method || result.replace('error', 'failed') === recorded.result);

export function Calls({ cell }: { readonly cell: Cell }): VNode | null {
  const [showsAll, setShowsAll] = useState(false);
  const [opened, setOpened] = useState<number>();
  const { calledRun, openedCall, showsCall } = cell.playback;
  const { isPictured = false } = cell.kind;
  const failedRun = calledRun.value?.calls && calledRun.value;
  const calls = failedRun?.calls ?? cell.playback.calls.value;
  const isOld = (failedRun?.code ?? cell.playback.callsCode.value) !== cell.text.value;
  if (isPictured && !cell.playback.areCallsRevealed.value) return null;
  // Code that waits for Run, such as a link's, hasn't made any calls yet.
  if (calls.length === 0 || (isOld && cell.origin.value.waitsForRun)) return null;
  const groups = groupIdenticalCalls(calls);
  const playing = failedRun || showsCall.value ? undefined : cell.playback.playingCall.value;
  const isLit = (group: readonly ReaderCall[]): boolean => group.some(({ id }) => id === playing);
  const first = pickInitialCalls(calls, cell.playback.drawnPod.value);
  const isCombined = tickedRulesOf(cell.source.key, cell.text.value).length > 0;
  // With other steps' rules, the limit applies to each rule, so that none is left out.
  const leaders = groupIdenticalCalls(first)
    .map(([call]) => call)
    .filter(
      (call, at, all) =>
        all.slice(0, at).filter((each) => !isCombined || each?.callee === call?.callee).length <
        SHOWN_AT_FIRST,
    );
  const shown = groups.filter((group) => showsAll || leaders.includes(group[0]) || isLit(group));
  // Expand the first patch or rejection reason by default, except on a step, whose picture already shows it.
  const openAtFirst = isPictured ? undefined : first.find(({ detail }) => detail);
  const open = opened === undefined ? openAtFirst : calls[opened];
  const differ = (field: 'callee' | 'object'): boolean =>
    calls.some((call) => call[field] !== calls[0]?.[field]);
  const namesCallee = isCombined || differ('callee');
  const namesObject = differ('object');
  // The call panel needs recorded calls. There are none for policies and controllers, or for the story's
  // cards, which have no run of their own.
  const canOpen = ({ kind }: ReaderCall): boolean =>
    kind !== 'policy' && kind !== 'reconcile' && (calledRun.value !== undefined || isPictured);
  const isOpen = (call: ReaderCall): boolean =>
    canOpen(call) ? isSameCall(call, openedCall.value) : call === open;
  const toggle = async (call: ReaderCall, button: HTMLElement): Promise<void> => {
    if (!canOpen(call)) return setOpened(isOpen(call) ? -1 : call.id);
    const part = await loadForAction('the call', () => import('./call/open-call.tsx'));
    part?.openCall(cell, call.result === 'failed' ? undefined : call, button);
  };
  const hasFailedSince =
    isOld &&
    (cell.state.didNotStart.value || cell.state.result.value?.outputs.some(({ kind }) => kind === 'error'));
  return (
    <section
      class={`calls ${isOld ? 'old' : ''}`}
      aria-label={
        isCombined ? 'Calls to your rules' : `Calls in ${ruleFileOf(cell.text.value) ?? cell.tabs.file}`
      }
    >
      <ul>
        <li class="title">{hasFailedSince ? 'Earlier calls' : 'Calls'}</li>
        {shown.map((group) => {
          const call = group[0] as ReaderCall;
          const { id, callee, object, input, result, isRefusal, detail } = call;
          const label = (
            <>
              {namesCallee && `${callee}: `}
              {namesObject && object !== input && `${object}, `}
              {input} → <b class={isRefusal ? 'refusal' : undefined}>{result}</b>
              {group.length > 1 && ` ×${group.length}`}
            </>
          );
          return (
            <li key={id} translate={false} aria-current={isLit(group) || undefined}>
              {detail || canOpen(call) ? (
                <button
                  type="button"
                  aria-expanded={isOpen(call)}
                  onClick={(event) => void toggle(call, event.currentTarget)}
                >
                  {label}
                </button>
              ) : (
                label
              )}
            </li>
          );
        })}
        {shown.length < groups.length && (
          <li class="title">
            <button type="button" onClick={() => setShowsAll(true)}>
              {groups.length - shown.length} more
            </button>
          </li>
        )}
      </ul>
      {open?.detail && !showsCall.value && <pre translate={false}>{open.detail}</pre>}
    </section>
  );
}
