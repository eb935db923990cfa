/** The calls of the reader's function, below its code. The one that the picture is playing is lit. */
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import type { Call } from '../../../explain/questions/calls.ts';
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

export function Calls({ cell }: { readonly cell: Cell }): VNode | null {
  const [showsAll, setShowsAll] = useState(false);
  const [opened, setOpened] = useState<number>();
  const calls = cell.playback.calls.value;
  if (calls.length === 0) return null;
  const groups = grouped(calls);
  const playing = cell.playback.playingCall.value;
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
  const [namesCallee, namesObject] = [differ('callee'), differ('object')];
  const isOld = cell.playback.callsOf.value !== cell.text.value;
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
          const { id, callee, object, input, result, isRefusal, detail } = group[0] as Call;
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
              {detail ? (
                <button
                  type="button"
                  aria-expanded={id === open?.id}
                  onClick={() => setOpened(id === open?.id ? -1 : id)}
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
      {open?.detail && <pre translate={false}>{open.detail}</pre>}
    </section>
  );
}
