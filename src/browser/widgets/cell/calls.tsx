/** The calls of the reader's function, below its code. The one that the picture is playing is lit, and selecting one opens it. */
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import type { Call } from '../../../explain/questions/calls.ts';
import type { KeptCall } from '../../../runtime/protocol.ts';
import type { Cell } from './cell.ts';
import { isStepProgram, ruleFileOf } from './source.ts';

const SHOWN_AT_FIRST = 6;

/** Calls with the same input and the same answer are listed once. */
function grouped(calls: readonly Call[]): Call[][] {
  const groups = new Map<string, Call[]>();
  for (const call of calls) {
    const key = JSON.stringify([call.callee, call.object, call.input, call.result, call.detail]);
    groups.set(key, [...(groups.get(key) ?? []), call]);
  }
  return [...groups.values()];
}

/** A scheduler plugin is called for each Pod and node. The list starts with the drawn Pod, or else one whose nodes got different answers. */
function firstShown(calls: readonly Call[], drawnPod: string | undefined): readonly Call[] {
  const perNode = calls.filter(({ object, input }) => object !== input);
  const first =
    perNode.find(({ object }) => object === drawnPod) ??
    perNode.find(
      (call, at) => call.event === perNode[at + 1]?.event && call.result !== perNode[at + 1]?.result,
    );
  return first ? calls.filter(({ object }) => object === first.object) : calls;
}

const isSameCall = ({ callee, object, input, kind, result }: Call, kept: KeptCall | undefined): boolean =>
  callee === kept?.callee &&
  object === kept.object &&
  input === kept.input &&
  (kind === kept.method || result.replace('error', 'failed') === kept.result);

export function Calls({ cell }: { readonly cell: Cell }): VNode | null {
  const [showsAll, setShowsAll] = useState(false);
  const [opened, setOpened] = useState<number>();
  const { calledRun, openedCall, showsCall } = cell.playback;
  const failedRun = calledRun.value?.calls && calledRun.value;
  const calls = failedRun?.calls ?? cell.playback.calls.value;
  if (calls.length === 0) return null;
  const groups = grouped(calls);
  const playing = failedRun || showsCall.value ? undefined : cell.playback.playingCall.value;
  const isLit = (group: readonly Call[]): boolean => group.some(({ id }) => id === playing);
  const first = firstShown(calls, cell.playback.drawnPod.value);
  const leaders = grouped(first)
    .slice(0, SHOWN_AT_FIRST)
    .map(([call]) => call);
  const shown = groups.filter((group) => showsAll || leaders.includes(group[0]) || isLit(group));
  // A step's picture already shows the patch or the reason.
  const openAtFirst = isStepProgram(cell.source) ? undefined : first.find(({ detail }) => detail);
  const open = opened === undefined ? openAtFirst : calls[opened];
  const differ = (field: 'callee' | 'object'): boolean =>
    calls.some((call) => call[field] !== calls[0]?.[field]);
  const namesCallee = differ('callee');
  const namesObject = differ('object');
  // The story's cards have no run of their own. Policies and controllers only have what the trace says.
  const canOpen = ({ kind }: Call): boolean =>
    kind !== 'policy' &&
    kind !== 'reconcile' &&
    (calledRun.value !== undefined || isStepProgram(cell.source));
  const isOpen = (call: Call): boolean =>
    canOpen(call) ? isSameCall(call, openedCall.value) : call === open;
  const toggle = async (call: Call, button: HTMLElement): Promise<void> => {
    if (!canOpen(call)) return setOpened(isOpen(call) ? -1 : call.id);
    const part = await cell.load('the call', () => import('./call/open-call.tsx'));
    part?.openCall(cell, call.result === 'failed' ? undefined : call, button);
  };
  const isOld = (failedRun?.code ?? cell.playback.callsOf.value) !== cell.text.value;
  const hasFailedSince =
    isOld &&
    (cell.runs.didNotStart.value || cell.runs.result.value?.outputs.some(({ kind }) => kind === 'error'));
  return (
    <section
      class={`calls ${isOld ? 'old' : ''}`}
      aria-label={`Calls in ${ruleFileOf(cell.text.value) ?? cell.tabs.file}`}
    >
      <ul>
        <li class="title">{hasFailedSince ? 'Earlier calls' : 'Calls'}</li>
        {shown.map((group) => {
          const call = group[0] as Call;
          const { id, callee, object, input, result, isRefusal, detail } = call;
          const words = (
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
                  {words}
                </button>
              ) : (
                words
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
