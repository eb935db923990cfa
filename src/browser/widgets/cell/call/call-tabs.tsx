/**
 * The call panel's navigation: menus for the busy day and the round (a group of related calls, such as those
 * for one Pod), and a tab for each call in the round.
 */
import type { VNode } from 'preact';
import { useRef } from 'preact/hooks';
import { Tower } from '../../../pictures/close-ups/kit/basic-shapes.tsx';
import { ApiServer } from '../../../pictures/close-ups/kit/components.tsx';
import type { OpenedCall, ShownCall } from './opened-call.ts';
import { type CallRound, hasFailed, isPerNode, type NumberedCall } from './rounds.ts';

/** More tabs than this would leave a phone little room for the call, so a menu takes their place. */
const TABS_MAX = 6;

const callsInSameRound = (rounds: readonly CallRound[], call: NumberedCall): readonly NumberedCall[] =>
  rounds.find((round) => round.calls.includes(call))?.calls ?? [];

export const fitsInTabs = (rounds: readonly CallRound[], call: NumberedCall): boolean =>
  callsInSameRound(rounds, call).length <= TABS_MAX;

const tabTitleOf = (call: NumberedCall): string =>
  call.turn > 1 && !isPerNode(call) ? `${call.input} (${call.turn})` : call.input;

interface TabsProps {
  /** The DOM ID to give the selected tab. */
  readonly id: string;
  readonly opened: OpenedCall;
  readonly rounds: readonly CallRound[];
  readonly call: NumberedCall;
}

export function CallTabs({ id, opened, rounds, call }: TabsProps): VNode {
  const strip = useRef<HTMLDivElement>(null);
  const calls = callsInSameRound(rounds, call);
  const tabAt = (at: number) => strip.current?.children[at] as HTMLElement | undefined;
  const move = (event: KeyboardEvent, at: number): void => {
    const to = { ArrowLeft: at - 1, ArrowRight: at + 1, Home: 0, End: -1 }[event.key];
    if (to === undefined || event.altKey || event.metaKey) return;
    event.preventDefault();
    const next = (to + calls.length) % calls.length;
    tabAt(next)?.focus({ preventScroll: true });
    opened.wanted.value = calls[next];
  };
  return (
    <div class="call-tabs">
      <svg viewBox={call.method === 'review' ? '-70 -125 140 160' : '-55 -95 110 120'} aria-hidden="true">
        {call.method === 'review' ? <ApiServer /> : <Tower tone="scheduler" awake={1} />}
      </svg>
      <div ref={strip} role="tablist" aria-label="Calls">
        {calls.map((each, at) => (
          <button
            key={at}
            type="button"
            role="tab"
            id={each === call ? id : undefined}
            aria-selected={each === call}
            tabIndex={each === call ? 0 : -1}
            data-failed={hasFailed(each) || undefined}
            onClick={() => (opened.wanted.value = each)}
            onKeyDown={(event) => move(event, at)}
          >
            <b translate={false}>{tabTitleOf(each)}</b>{' '}
            {Number.isNaN(Number(each.result)) ? each.result : `returned ${each.result}`}
          </button>
        ))}
      </div>
    </div>
  );
}

export function CallPickers({
  opened,
  shown,
}: {
  readonly opened: OpenedCall;
  readonly shown: ShownCall;
}): VNode {
  const { list, rounds, call } = shown;
  const at = rounds.findIndex((round) => call && round.calls.includes(call));
  const calls = rounds[at]?.calls ?? [];
  const pickRound = (index: number): void => {
    const others = rounds[index]?.calls ?? [];
    opened.wanted.value =
      others.find(hasFailed) ?? others.find(({ input }) => input === call?.input) ?? others[0];
  };
  return (
    <>
      <Picker
        label="Day"
        names={Array.from({ length: list?.days ?? 0 }, (_, day) => `${day + 1}`)}
        picked={(list?.day ?? 0) - 1}
        pick={(index) => (opened.day.value = index + 1)}
      />
      <Picker
        label={list?.calls.every(isPerNode) ? 'Pod' : 'Calls'}
        names={rounds.map((round) => `${round.name}${round.calls.some(hasFailed) ? ': failed' : ''}`)}
        picked={at}
        pick={pickRound}
      />
      {call && !fitsInTabs(rounds, call) && (
        <Picker
          label={isPerNode(call) ? 'Node' : 'Object'}
          names={calls.map((each) => `${tabTitleOf(each)} → ${each.result}`)}
          picked={calls.indexOf(call)}
          pick={(index) => (opened.wanted.value = calls[index])}
        />
      )}
    </>
  );
}

interface PickerProps {
  readonly label: string;
  readonly names: readonly string[];
  readonly picked: number;
  readonly pick: (index: number) => void;
}

const Picker = ({ label, names, picked, pick }: PickerProps): VNode | false =>
  names.length > 1 && (
    <label>
      {label}
      <select translate={false} value={picked} onChange={(event) => pick(event.currentTarget.selectedIndex)}>
        {names.map((name, at) => (
          <option key={at} value={at}>
            {name}
          </option>
        ))}
      </select>
    </label>
  );
