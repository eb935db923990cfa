/**
 * The panel that inspects one call to the reader's plugin or hook. It has a headline, tabs for related calls,
 * and the call's details. On a workbench, it can also show the program's whole output.
 */

import type { VNode } from 'preact';
import { useId, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { count } from '../../../../explain/words.ts';
import type { LoggingCall } from '../../../../runtime/protocol.ts';
import { unbroken } from '../../../base/dom/unbroken.tsx';
import { useDelayedFlag } from '../../../base/dom/use-delayed-flag.ts';
import { isCurrent } from '../../../state/run/run.ts';
import type { Cell } from '../cell.ts';
// Import the CSS as a string. With a plain import, the build would link it from every page.
import styles from './call.css?inline';
import { CallDetailsView } from './call-details.tsx';
import { CallPickers, CallTabs, fitsInTabs } from './call-tabs.tsx';
import { AllOutput } from './logs.tsx';
import type { OpenedCall, ShownCall } from './opened-call.ts';
import { hasFailed, isPerNode, type NumberedCall } from './rounds.ts';

interface Props {
  readonly cell: Cell;
  readonly card: Element;
  readonly opened: OpenedCall;
  /** Whether the panel is beside the code, covering the picture, instead of below the code. */
  readonly isBeside: boolean;
  readonly close: () => void;
}

export function CallPanel({ cell, card, opened, isBeside, close }: Props): VNode {
  const element = useRef<HTMLElement>(null);
  const id = useId();
  const [wantsOutput, setWantsOutput] = useState(false);
  const shown = opened.shown.value;
  const { call, details, list } = shown ?? {};
  const outputs = cell.playback.picture.value.outputs?.value;
  const hasNoCalls = list?.calls.length === 0;
  const showsOutput = outputs && (wantsOutput || hasNoCalls);
  const isOld = useDelayedFlag(shown !== undefined && !isCurrent(shown, cell.text.value));
  const result = cell.state.result.value;
  const errors = result?.outputs.filter(({ kind }) => kind === 'error') ?? [];
  // If the panel shows the run's only error, the card hides its own copy. A panel below the code may be out
  // of view during typing, so there this only applies after the reader presses Run.
  const showsOnlyError =
    (isBeside || !!result?.wasAskedFor) &&
    !showsOutput &&
    !!details?.error &&
    errors.length === 1 &&
    result?.code === shown?.code;
  useLayoutEffect(() => {
    card.toggleAttribute('data-error-in-call', showsOnlyError);
    return () => card.removeAttribute('data-error-in-call');
  }, [showsOnlyError]);
  const opener = opened.opener.value;
  useLayoutEffect(() => opener && element.current?.focus({ preventScroll: true }), [opener]);
  useLayoutEffect(() => {
    if (!isBeside) element.current?.scrollIntoView({ block: 'nearest', behavior: 'instant' });
  }, [opener, !shown]);
  const openLogging = (logging: LoggingCall): void => {
    opened.showLogging(logging);
    setWantsOutput(false);
    // Move the focus to the panel, because the clicked button is about to be removed.
    element.current?.focus({ preventScroll: true });
  };
  const hasTabs = shown && call && !showsOutput && fitsInTabs(shown.rounds, call);
  const isAdmission = call ? call.method === 'review' : /mutat|validat/.test(cell.source.key);

  return (
    <section
      ref={element}
      class="opened-call"
      aria-label={outputs ? 'Calls and logs' : 'Opened call'}
      aria-busy={!shown}
      data-beside={isBeside || undefined}
      data-old={(isOld && !showsOutput) || undefined}
      tabIndex={-1}
      onKeyDown={({ key }) => key === 'Escape' && close()}
    >
      <style>{styles}</style>
      <header>
        <h2>{showsOutput ? 'What your program printed' : call ? unbroken(headlineOf(call)) : 'Calls'}</h2>
        <button type="button" class="plain-button" onClick={close}>
          {isBeside ? `Show the ${outputs ? 'result' : 'picture'}` : 'Close'}
        </button>
      </header>
      <div class="call-ground" data-tone={isAdmission ? 'server' : 'scheduler'}>
        <div class="call-pickers">
          {shown && !showsOutput && <CallPickers opened={opened} shown={shown} />}
          {outputs && !hasNoCalls && (
            <button type="button" class="call-link" onClick={() => setWantsOutput(!wantsOutput)}>
              {wantsOutput ? 'Back to the calls' : 'All logs'}
            </button>
          )}
        </div>
        {hasTabs && <CallTabs id={id} opened={opened} rounds={shown.rounds} call={call} />}
        {showsOutput ? (
          <div class="call-sheet" tabIndex={0}>
            <AllOutput outputs={outputs} open={openLogging} />
          </div>
        ) : shown && call && details ? (
          <div class="call-sheet" {...(hasTabs && { role: 'tabpanel', 'aria-labelledby': id })}>
            <CallDetailsView cell={cell} code={shown.code} call={call} details={details} />
          </div>
        ) : (
          <div class="call-sheet">
            <MissingCall shown={shown} />
          </div>
        )}
        <p class="call-note" aria-live="polite" aria-atomic="true">
          {hasNoCalls && showsOutput && 'No plugin or webhook was called in this run.'}
          {shown && !showsOutput && describeCaveats(cell, shown, isOld)}
        </p>
      </div>
    </section>
  );
}

function headlineOf(call: NumberedCall): string {
  const { method, object, result } = call;
  // Quote an object's name, because it can be an ordinary word, such as `plain`.
  const input = method === 'review' ? `“${call.input}”` : call.input;
  const who = method === 'review' ? 'Your hook' : 'Your plugin';
  if (hasFailed(call)) return `${who} failed on ${input}${isPerNode(call) ? ` for ${object}` : ''}.`;
  if (method === 'score' && Number.isFinite(Number(result)))
    return `${who} gave ${input} a score of ${result} for ${object}.`;
  const verb = VERBS.get(result);
  if (!verb) return `${who}’s ${method} was called for ${object}.`;
  return `${who} ${verb} ${input}${isPerNode(call) ? ` for ${object}` : ''}.`;
}

const VERBS: ReadonlyMap<string, string> = new Map([
  ['passes', 'accepted'],
  ['rejected', 'rejected'],
  ['allowed', 'allowed'],
  ['patch', 'returned a patch for'],
]);

function describeCaveats({ origin }: Cell, { list }: ShownCall, isOld: boolean): string {
  const old = origin.value.waitsForRun
    ? 'These calls aren’t from the code in the editor. Press Run to see its calls.'
    : 'These calls are from before your last change.';
  const limit =
    list?.omitted &&
    `We kept ${count(list.calls.length, 'call')} of this ${list.day ? 'day' : 'run'}, and not the other ${list.omitted.toLocaleString('en-US')}.`;
  return [isOld && old, limit].filter(Boolean).join(' ');
}

function MissingCall({ shown }: { readonly shown: ShownCall | undefined }): VNode {
  if (!shown) return <p class="call-missing">Loading the call…</p>;
  const { list, wanted } = shown;
  if (!list)
    return <p class="call-missing">This run’s calls weren’t kept. Press Run to record them again.</p>;
  if (!wanted || 'turn' in wanted)
    return <p class="call-missing">No plugin or webhook was called in this run.</p>;
  return (
    <div class="call-missing">
      <p>This call’s arguments and logs weren’t kept.</p>
      {'result' in wanted && (
        <pre translate={false}>{`${wanted.input} → ${wanted.result}\n${wanted.detail ?? ''}`}</pre>
      )}
    </div>
  );
}
