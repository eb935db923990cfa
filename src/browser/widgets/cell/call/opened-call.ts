/**
 * The state of the panel that inspects a plugin or hook call. It reloads the call after each run of the card.
 */
import { batch, effect, signal, untracked } from '@preact/signals';
import type { CallDetails, LoggingCall, RecordedCalls } from '../../../../runtime/protocol.ts';
import type { Cell } from '../cell.ts';
import { askForCalls } from './call-source.ts';
import {
  type CallRound,
  findCall,
  groupIntoRounds,
  hasFailed,
  hasLogs,
  type NumberedCall,
  type RequestedCall,
} from './rounds.ts';

export interface ShownCall {
  /** The card's code at the time of the calls. */
  readonly code: string;
  /** The run's recorded calls, or undefined if they're no longer available. */
  readonly list: RecordedCalls | undefined;
  readonly rounds: readonly CallRound[];
  readonly wanted: RequestedCall | undefined;
  /** The call to show, or undefined if the requested call wasn't recorded. */
  readonly call: NumberedCall | undefined;
  readonly details: CallDetails | undefined;
}

export class OpenedCall {
  readonly wanted = signal<RequestedCall | undefined>(undefined);
  /**
   * The busy day that the reader has picked. If unset, the panel uses the picture's day, or one on which a
   * call failed or logged.
   */
  readonly day = signal<number | undefined>(undefined);
  /** The button that opened the panel, or undefined if it opened automatically after a failure. */
  readonly opener = signal<HTMLElement | undefined>(undefined);
  /** The data that the panel shows, or undefined until it has first loaded. */
  readonly shown = signal<ShownCall | undefined>(undefined);
  /** Whether the reader opened a call, as opposed to the panel only opening after a failure. */
  wasOpenedByReader = false;
  readonly #cell: Cell;
  #latestRequestId = 0;

  constructor(cell: Cell) {
    this.#cell = cell;
  }

  showLogging(call: LoggingCall): void {
    batch(() => {
      this.day.value = call.day;
      // Copy the call, so that it counts as a new request even if the reader clicks the same log line again.
      this.wanted.value = { ...call };
    });
  }

  /**
   * Keeps `shown` up to date with the selected call and the latest run. Returns a function that stops the
   * updates.
   */
  startUpdating(): () => void {
    const { playback, source, runs } = this.#cell;
    let loaded: readonly unknown[] = [];
    const stop = effect(() => {
      const { code = source.original, id, failedDay } = playback.calledRun.value ?? {};
      const day = this.day.value ?? failedDay ?? this.shown.peek()?.list?.day ?? playback.drawnDay.peek();
      const wanted = this.wanted.value;
      const requestId = ++this.#latestRequestId;
      const question = [code, id, day, wanted];
      if (runs.running.value || question.every((part, at) => part === loaded[at])) return;
      untracked(() => this.#load(code, id, day, wanted)).then((shown) => {
        if (requestId !== this.#latestRequestId) return;
        loaded = question;
        this.shown.value = shown;
      }, console.warn);
    });
    return () => {
      stop();
    };
  }

  async #load(code: string, run?: number, day?: number, wanted?: RequestedCall): Promise<ShownCall> {
    const { list } = await askForCalls(this.#cell, code, run, { day });
    const rounds = groupIntoRounds(list?.calls ?? []);
    const before = this.shown.peek();
    const hasNoFailureOrLog = !list?.calls.some((call) => hasFailed(call) || hasLogs(call));
    if (!before && !wanted && hasNoFailureOrLog && list?.loggedDay && list.loggedDay !== day)
      return this.#load(code, run, list.loggedDay);
    const isOtherList = before !== undefined && (before.code !== code || before.list?.day !== list?.day);
    const defaultCall = findCall(rounds, undefined, wanted?.object ?? this.#cell.playback.drawnPod.peek());
    // An edit can renumber a call's trace events, so match on the call that was last shown. If that call no
    // longer happens, fall back to the default one.
    const isSameRequest = wanted && wanted === before?.wanted;
    const match = findCall(rounds, (isSameRequest && before?.call) || wanted, defaultCall?.object);
    const mayMove = isOtherList && (isSameRequest || !wanted || !('day' in wanted));
    const call =
      mayMove && defaultCall && (!match || (hasFailed(defaultCall) && !hasFailed(match)))
        ? defaultCall
        : match;
    const { details } = call ? await askForCalls(this.#cell, code, run, { day, index: call.index }) : {};
    return { code, list, rounds, wanted, call, details };
  }
}
