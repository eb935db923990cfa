/** The state of an opened call. It asks for the call again whenever the card has a new run, so it follows the edits. */
import { batch, effect, signal, untracked } from '@preact/signals';
import { OTHER_WEBHOOK } from '../../../../explain/questions/calls.ts';
import type { CallDetails, KeptCalls, LoggingCall } from '../../../../runtime/protocol.ts';
import type { Cell } from '../cell.ts';
import { CallSource } from './call-source.ts';
import {
  findCall,
  hasFailed,
  hasLogs,
  type NumberedCall,
  type Round,
  roundsOf,
  type Wanted,
} from './rounds.ts';

export interface ShownCall {
  /** The text that made the calls. */
  readonly code: string;
  /** Undefined if the run's calls are gone. */
  readonly list: KeptCalls | undefined;
  readonly rounds: readonly Round[];
  readonly wanted: Wanted | undefined;
  /** Undefined if the call wasn't kept. */
  readonly call: NumberedCall | undefined;
  readonly details: CallDetails | undefined;
}

export class OpenedCall {
  readonly wanted = signal<Wanted | undefined>(undefined);
  /** The day that the reader has picked. Until then, it's the picture's day, or one on which a call failed or logged. */
  readonly day = signal<number | undefined>(undefined);
  /** The button that opened the call, unless a failure did. */
  readonly opener = signal<HTMLElement | undefined>(undefined);
  /** Undefined until the first answer. */
  readonly shown = signal<ShownCall | undefined>(undefined);
  /** The reader has opened a call. Otherwise, only a failure has. */
  isAskedFor = false;
  readonly #cell: Cell;
  readonly #source: CallSource;
  #turn = 0;

  constructor(cell: Cell) {
    this.#cell = cell;
    this.#source = new CallSource(cell);
  }

  showLogging(call: LoggingCall): void {
    batch(() => {
      this.day.value = call.day;
      // A new object counts as a new wish, even if the reader has gone to another day since the last one.
      this.wanted.value = { ...call };
    });
  }

  /** Returns a function that stops it. */
  follow(): () => void {
    const { playback, source, runs } = this.#cell;
    let loaded: readonly unknown[] = [];
    const stop = effect(() => {
      const { code = source.original, id, failedDay } = playback.calledRun.value ?? {};
      const day = this.day.value ?? failedDay ?? this.shown.peek()?.list?.day ?? playback.drawnDay.peek();
      const wanted = this.wanted.value;
      const turn = ++this.#turn;
      const question = [code, id, day, wanted];
      if (runs.running.value || question.every((part, at) => part === loaded[at])) return;
      untracked(() => this.#load(code, id, day, wanted)).then((shown) => {
        if (turn !== this.#turn) return;
        loaded = question;
        this.shown.value = shown;
      }, console.warn);
    });
    return () => {
      stop();
      this.#source.end();
    };
  }

  async #load(code: string, run?: number, day?: number, wanted?: Wanted): Promise<ShownCall> {
    const { list } = await this.#source.ask(code, run, { day });
    const rounds = roundsOf(list?.calls ?? []).filter(({ calls }) => calls[0]?.callee !== OTHER_WEBHOOK);
    const before = this.shown.peek();
    const isDull = !list?.calls.some((call) => hasFailed(call) || hasLogs(call));
    if (!before && !wanted && isDull && list?.loggedDay && list.loggedDay !== day)
      return this.#load(code, run, list.loggedDay);
    const isOtherList = before !== undefined && (before.code !== code || before.list?.day !== list?.day);
    const usual = findCall(rounds, undefined, wanted?.object ?? this.#cell.playback.drawnPod.peek());
    // After an edit, the same call has other events, or may not happen at all.
    const isSameWish = wanted && wanted === before?.wanted;
    const found = findCall(rounds, (isSameWish && before?.call) || wanted, usual?.object);
    const mayMove = isOtherList && (isSameWish || !wanted || !('day' in wanted));
    const call = mayMove && usual && (!found || (hasFailed(usual) && !hasFailed(found))) ? usual : found;
    const { details } = call ? await this.#source.ask(code, run, { day, index: call.index }) : {};
    return { code, list, rounds, wanted, call, details };
  }
}
