/**
 * Records the calls of a program's plugins and hooks, and holds them in the worker until the page asks for
 * one. It only has the calls of the last cluster, or of each "day" (round) of the last scheduler comparison.
 */
import type { AnyPlugin } from '@one-pod/simulator/plugin-api/scheduling/framework.ts';
import type { CallLabel, CallRecorder } from '@one-pod/simulator/sim/call-recorder.ts';
import type { CallAnswer, CallQuestion, CellError, LoggingCall } from '../protocol.ts';
import { recordedPlugin } from './recorded-plugin.ts';
import { buildValueTable, type ValueTable } from './value-table.ts';

export const callLimits = {
  perCluster: 2_000,
  perDay: 600,
  /** The limit for each later day if the first day exceeded `perDay`. */
  perLargeDay: 300,
  /** How many failed calls are still recorded after the limit on calls is reached. */
  failures: 20,
  logCharsPerCall: 50_000,
  /** The total characters of log messages per cluster, or per day. */
  logChars: 800_000,
  returnedFields: 1_000,
  argumentFields: 20_000,
} as const;

/** The fewest characters that a log message counts as, to account for its overhead in memory. */
const LOG_CHARS_MIN = 50;

interface Call {
  readonly label: CallLabel;
  readonly position: number;
  /**
   * The call's index in its list, and (in `args`) a copy of its arguments. Both are unset if the call was
   * omitted.
   */
  index?: number;
  args?: object;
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

interface RecorderEnvironment {
  /** The length of the trace. */
  position(): number;
  /** The simulated process that's running. */
  process(): unknown;
}

export class Recorder implements CallRecorder {
  readonly #environment: RecorderEnvironment;
  /** The recorded calls, indexed by day. Calls outside a comparison are at index 0. */
  #lists: CallList[] = [];
  #list: CallList | undefined;
  #running: Call | undefined;
  /** The async calls that haven't returned, by their process. */
  readonly #waiting = new Map<unknown, Call>();
  #last: Call | undefined;
  /** Copies the last call's arguments, in case it turns out to have failed. */
  #copyLast: (() => object) | undefined;

  constructor(environment: RecorderEnvironment) {
    this.#environment = environment;
  }

  /** Starts recording a day. Pass 0 for a new cluster, or nothing to pause recording. */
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
    const call: Call = { label, position: this.#environment.position(), logChars: 0, omittedLogs: 0 };
    list.omitted++;
    if (list.calls.length < list.limit) addCall(list, call, copyArguments);
    const outer = this.#running;
    this.#running = call;
    try {
      const value = run();
      if (value instanceof Promise) this.#await(call, value, copyArguments);
      else recordResult(call, value);
      return value;
    } finally {
      this.#running = outer;
      this.#last = call;
      this.#copyLast = copyArguments;
    }
  }

  #await(call: Call, promise: Promise<unknown>, copyArguments: () => object): void {
    const process = this.#environment.process();
    const end = (): void => {
      this.#waiting.delete(process);
      this.#last = call;
      this.#copyLast = copyArguments;
    };
    this.#waiting.set(process, call);
    promise.then((value) => {
      end();
      recordResult(call, value);
    }, end);
  }

  blame(callee: string, input: string): void {
    const isMeant = ({ label }: Call): boolean => label.callee === callee && label.input === input;
    if (this.#last && isMeant(this.#last)) return;
    // Don't search the list if calls were omitted, because its last match may be about another Pod.
    this.#last = this.#list?.omitted ? undefined : this.#list?.calls.findLast(isMeant);
  }

  fail(callee: string, error: CellError): void {
    const list = this.#list;
    const call = this.#last;
    if (!list || call?.label.callee !== callee) return;
    call.error ??= error;
    if (!call.args && this.#copyLast && list.calls.length < list.limit + callLimits.failures)
      addCall(list, call, this.#copyLast);
  }

  /**
   * Adds a message to the call that's running, and returns that call. Formatting is slow, so `format` only runs if
   * there's room.
   */
  log(format: () => string): LoggingCall | undefined {
    const list = this.#list;
    const call = this.#running ?? this.#waiting.get(this.#environment.process());
    if (!list || !call) return undefined;
    const logging = { ...call.label, day: list.day, index: call.index };
    if (!call.args || list.logChars >= callLimits.logChars || call.logChars >= callLimits.logCharsPerCall) {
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
    const given = buildValueTable(call.args, callLimits.argumentFields, { readsGetters: true });
    return { details: { given, returned, error, logs, omittedLogs } };
  }
}

function addCall(list: CallList, call: Call, copyArguments: () => object): void {
  try {
    call.args = copyArguments();
    call.index = list.calls.push(call) - 1;
    list.omitted--;
  } catch {
    // Copying fails if a plugin corrupted its arguments, or made up its own for `handle.runFilters`. Omit the
    // call.
  }
}

/** Records a snapshot of the return value right away, because the program may change the value later. */
function recordResult(call: Call, value: unknown): void {
  if (!call.args) return;
  call.returned = buildValueTable(value, callLimits.returnedFields);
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
