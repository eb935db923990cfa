/** Recognizes simple commands in a container, a probe or a lifecycle hook. */

/** Joins a command into one line, and strips a prefix such as `sh -c`, `bash -ec exec` or `/usr/bin/`. */
export const normalizeCommand = (command: readonly string[]): string =>
  command
    .join(' ')
    .trim()
    .replace(/^(?:(?:\/usr)?\/bin\/)?(?:a|ba|da)?sh (?:-[elux]+ )*-[elux]*c[elux]* (?:-- )?(?:exec )?/, '')
    .replace(/^(?:\/usr)?\/bin\//, '');

const SECONDS: Readonly<Record<string, number>> = { m: 60, h: 3_600, d: 86_400 };

/**
 * Returns the seconds for which a command such as `sleep 5m` waits, or undefined if it does anything else.
 */
export function sleepSecondsOf(command: readonly string[]): number | undefined {
  const line = normalizeCommand(command);
  if (line === 'sleep infinity' || line === 'tail -f /dev/null') return Number.POSITIVE_INFINITY;
  const [, amount, unit = ''] = /^sleep (\d+(?:\.\d+)?)([smhd]?)$/.exec(line) ?? [];
  return amount ? Number(amount) * (SECONDS[unit] ?? 1) : undefined;
}
