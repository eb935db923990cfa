/** Linux's signals by name and number. Source: signal(7), the numbers of x86 and ARM. */
export const SIGINT = 2;
export const SIGKILL = 9;
export const SIGPIPE = 13;
export const SIGTERM = 15;
export const SIGSYS = 31;
/** A typical server exits cleanly on SIGHUP, SIGINT, SIGQUIT, SIGTERM and SIGWINCH. */
export const SERVER_STOP_SIGNALS: readonly number[] = [1, 2, 3, 15, 28];

export const signalNames: readonly string[] =
  'HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM STKFLT CHLD CONT STOP TSTP TTIN TTOU URG XCPU XFSZ VTALRM PROF WINCH IO PWR SYS'.split(
    ' ',
  );

/** Signals that a process doesn't notice unless it handles them. */
const ignored = ['CHLD', 'CONT', 'URG', 'WINCH'].map((name) => signalNames.indexOf(name) + 1);

export const endsByDefault = (signal: number): boolean => !ignored.includes(signal);

/** Parses a signal, such as `TERM`, `SIGTERM` or `15`. Returns undefined if there's no such signal. */
export function signalNumber(text: string): number | undefined {
  if (/^\d+$/.test(text)) return Number(text) <= signalNames.length ? Number(text) : undefined;
  const index = signalNames.indexOf(text.toUpperCase().replace(/^SIG/, ''));
  return index < 0 ? undefined : index + 1;
}

/** The handler for a signal that a process ignores. */
export const SIG_IGN = (): void => {};
