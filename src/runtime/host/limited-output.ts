/**
 * Forwards a program's output up to a limit, and then reports what was left out. Exceeding a limit isn't an
 * error.
 */
import type { View } from '#engine';
import type { CellError, LoggingCall, LogLevel, Output } from '../protocol.ts';
import { EVENTS_UNASKED } from './trace-sender.ts';

/**
 * Output beyond these limits is dropped, except for events, which stay in the worker until the page asks for
 * them.
 */
export const outputLimits = {
  outputs: 1_000,
  /**
   * The limit for `console` calls. It's separate, so that a chatty plugin can't crowd out what the program
   * displays.
   */
  logs: 1_000,
  errors: 20,
  /** The total characters, counted separately for displayed and logged text. */
  textChars: 1_000_000,
  oneTextChars: 50_000,
  events: EVENTS_UNASKED,
} as const;

export class LimitedOutput {
  readonly #show: (output: Output) => void;
  #errors = 0;
  #views = 0;
  #viewChars = 0;
  #logs = 0;
  #logChars = 0;
  #omittedLogs = 0;

  constructor(show: (output: Output) => void) {
    this.#show = show;
  }

  error(error: CellError): void {
    if (this.#errors++ < outputLimits.errors) this.#show({ kind: 'error', error });
  }

  /**
   * Shows a console message. Past the limit, it's only counted, because formatting all could make a plugin
   * time out.
   */
  log(level: LogLevel, format: () => string, call?: LoggingCall): void {
    if (++this.#logs > outputLimits.logs || this.#logChars >= outputLimits.textChars) {
      this.#omittedLogs++;
      return;
    }
    const text = format();
    this.#logChars += text.length;
    this.#show({ kind: 'log', level, text, ...(call && { call }) });
  }

  view(view: View, text: string): void {
    const { outputs, textChars } = outputLimits;
    if (this.#views > outputs || this.#viewChars > textChars) return;
    const json = jsonOf(view);
    const short = truncateOutput(text);
    const isTooLong = json !== undefined && json.length > textChars / 2;
    if (!isTooLong) this.#viewChars += (json ?? short).length;
    if (++this.#views > outputs)
      this.#warn(`This is only the first ${outputs} outputs. Your program has more.`);
    else if (this.#viewChars > textChars)
      this.#warn('This is only the first million characters. Your program displays more.');
    else if (isTooLong) this.#warn(`This is too long to show: ${json.length} characters.`);
    else if (json === undefined) this.#show({ kind: 'log', level: 'log', text: short });
    else this.#show({ kind: 'view', view: JSON.parse(json) as View, text: short });
  }

  /** Says how many messages were left out. */
  end(): void {
    const omitted = this.#omittedLogs;
    const text = `… and ${omitted.toLocaleString('en-US')} more ${omitted === 1 ? 'message' : 'messages'}`;
    if (omitted > 0) this.#show({ kind: 'log', level: 'info', text, omitted });
  }

  #warn(text: string): void {
    this.#show({ kind: 'log', level: 'warn', text });
  }
}

/** Serializes a view, or returns undefined if it's invalid. A program can pass anything to `host.output`. */
function jsonOf(view: View | undefined): string | undefined {
  try {
    return typeof view?.kind === 'string' ? JSON.stringify(view) : undefined;
  } catch {
    return undefined; // The view has a cycle or a BigInt.
  }
}

export function truncateOutput(text: string): string {
  const limit = outputLimits.oneTextChars;
  return text.length <= limit ? text : `${text.slice(0, limit)}\n… ${text.length - limit} more characters`;
}
