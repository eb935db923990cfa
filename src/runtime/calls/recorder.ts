/**
 * Keeps the calls of a program's plugins and hooks next to the program, until the page asks for one. The calls belong
 * to the last cluster, or to a day of the last comparison.
 */
import type { AnyPlugin } from '../../engine/plugin-api/scheduling/framework.ts';
import type { CallLabel, CallRecorder } from '../../engine/sim/call-recorder.ts';
import type { CallAnswer, CallQuestion, CellError, LoggingCall } from '../protocol.ts';
import { recordedPlugin } from './recorded-plugin.ts';
import { type ValueTable, valueTableOf } from './value-table.ts';

export const callLimits = {
  perCluster: 2_000,
  perDay: 600,
  /** For the later days of a cluster that's too large for that. */
  perLargeDay: 300,
  /** Calls that fail are kept after those limits, too. */
  failures: 20,
  logCharsPerCall: 50_000,
  /** For a cluster, or for one day. */
  logChars: 800_000,
  returnedFields: 1_000,
  argumentFields: 20_000,
} as const;

/** A short message takes about this much memory, whatever its length. */
const LOG_CHARS_MIN = 50;

interface Call {
  readonly label: CallLabel;
  readonly position: number;
  /** These two are undefined if the call isn't kept. */
  index?: number;
  given?: object;
  returned?: ValueTable;
  result?: string;
  error?: CellError;
  logs?: string[];
  logChars: number;
  omittedLogs: number;
}

interface CallList {
  readonly day: number;
  readonly calls: Call[];
  readonly limit: number;
  omitted: number;
  logChars: number;
}

interface Surroundings {
  /** The length of the trace. */
  position(): number;
  /** The simulated process that's running. */
  process(): unknown;
}

export class Recorder implements CallRecorder {
  readonly #surroundings: Surroundings;
  /** By day. A cluster's calls are at 0. */
  #lists: CallList[] = [];
  #list: CallList | undefined;
  #running: Call | undefined;
  /** The async calls that haven't returned, by their process. */
  readonly #waiting = new Map<unknown, Call>();
  #last: Call | undefined;
  /** Copies the last call's arguments, in case it turns out to have failed. */
  #copyLast: (() => object) | undefined;

  constructor(surroundings: Surroundings) {
    this.#surroundings = surroundings;
  }

  /** Day 0 stands for a new cluster. */
  setDay(day?: number): void {
    this.#list = this.#last = this.#copyLast = undefined;
    this.#waiting.clear();
    if (day === undefined) return;
    if (day <= 1) this.#lists = [];
    const perDay = this.#lists[1]?.omitted ? callLimits.perLargeDay : callLimits.perDay;
    const limit = day ? perDay : callLimits.perCluster;
    this.#list = this.#lists[day] = { day, calls: [], limit, omitted: 0, logChars: 0 };
  }

  wrapPlugin<Plugin extends AnyPlugin>(plugin: Plugin): Plugin {
    return recordedPlugin(plugin, this) as Plugin;
  }

  record<T>(label: CallLabel, copyArguments: () => object, run: () => T): T {
    const list = this.#list;
    if (!list) return run();
    const call: Call = { label, position: this.#surroundings.position(), logChars: 0, omittedLogs: 0 };
    list.omitted++;
    if (list.calls.length < list.limit) keep(list, call, copyArguments);
    const outer = this.#running;
    this.#running = call;
    try {
      const value = run();
      if (value instanceof Promise) this.#await(call, value, copyArguments);
      else noteReturned(call, value);
      return value;
    } finally {
      this.#running = outer;
      this.#last = call;
      this.#copyLast = copyArguments;
    }
  }

  #await(call: Call, promise: Promise<unknown>, copyArguments: () => object): void {
    const process = this.#surroundings.process();
    const end = (): void => {
      this.#waiting.delete(process);
      this.#last = call;
      this.#copyLast = copyArguments;
    };
    this.#waiting.set(process, call);
    promise.then((value) => {
      end();
      noteReturned(call, value);
    }, end);
  }

  blame(callee: string, input: string): void {
    const isMeant = ({ label }: Call): boolean => label.callee === callee && label.input === input;
    if (this.#last && isMeant(this.#last)) return;
    // If calls are missing, the last one that was kept may be about another Pod.
    this.#last = this.#list?.omitted ? undefined : this.#list?.calls.findLast(isMeant);
  }

  fail(callee: string, error: CellError): void {
    const list = this.#list;
    const call = this.#last;
    if (!list || call?.label.callee !== callee) return;
    call.error ??= error;
    if (!call.given && this.#copyLast && list.calls.length < list.limit + callLimits.failures)
      keep(list, call, this.#copyLast);
  }

  /**
   * Adds a message to the call that's running, and returns that call. Formatting is slow, so `format` only runs if
   * there's room.
   */
  log(format: () => string): LoggingCall | undefined {
    const list = this.#list;
    const call = this.#running ?? this.#waiting.get(this.#surroundings.process());
    if (!list || !call) return undefined;
    const logging = { ...call.label, day: list.day, index: call.index };
    if (!call.given || list.logChars >= callLimits.logChars || call.logChars >= callLimits.logCharsPerCall) {
      call.omittedLogs++;
      return logging;
    }
    const text = format();
    const chars = Math.max(text.length, LOG_CHARS_MIN);
    list.logChars += chars;
    call.logChars += chars;
    (call.logs ??= []).push(text);
    return logging;
  }

  answer({ day: wanted = 1, index }: CallQuestion): CallAnswer {
    const days = Math.max(0, this.#lists.length - 1);
    const day = Math.min(wanted, days);
    const { calls = [], omitted = 0 } = this.#lists[day] ?? {};
    if (index === undefined) {
      const listed = calls.map(({ label, position, error, logs, result = 'no answer' }) => ({
        ...label,
        position,
        result: error ? 'failed' : result,
        hasLogs: logs !== undefined,
      }));
      const loggedDay = this.#lists.find((list) => list?.logChars)?.day;
      return { list: { day, days, loggedDay, omitted, calls: listed } };
    }
    const call = calls[index];
    if (!call) return {};
    const { returned, error, logs = [], omittedLogs } = call;
    const given = valueTableOf(call.given, callLimits.argumentFields, { readsGetters: true });
    return { details: { given, returned, error, logs, omittedLogs } };
  }
}

function keep(list: CallList, call: Call, copyArguments: () => object): void {
  try {
    call.given = copyArguments();
    call.index = list.calls.push(call) - 1;
    list.omitted--;
  } catch {
    // A plugin has damaged its arguments, or made up its own for `handle.runFilters`. The call counts as not kept.
  }
}

/** The program may change the value later, so it's described at once. */
function noteReturned(call: Call, value: unknown): void {
  if (!call.given) return;
  call.returned = valueTableOf(value, callLimits.returnedFields);
  call.result = resultOf(call.label.method, value);
}

function resultOf(method: string, value: unknown): string {
  if (typeof value === 'number') return `${value}`;
  const field = (name: string) => Object.getOwnPropertyDescriptor(value ?? {}, name)?.value;
  if (method === 'review') {
    if (!field('allowed')) return 'rejected';
    return field('patch')?.length ? 'patch' : 'allowed';
  }
  const code = field('code');
  if (typeof code !== 'string' || code === 'Success') return method === 'filter' ? 'passes' : 'done';
  return code.startsWith('Unschedulable') ? 'rejected' : code;
}
