/** The log of a webhook or an extender: one JSON object per line, on standard error. */

export type LogLevel = 'info' | 'warn' | 'error';

export function log(level: LogLevel, msg: string, fields: object = {}): void {
  process.stderr.write(`${JSON.stringify({ time: new Date().toISOString(), level, msg, ...fields })}\n`);
}

/** Logs a warning. A terminal gets it as plain text, so that it stands out, and its command is easy to copy. */
export function advise(msg: string, command?: string): void {
  if (process.stderr.isTTY) process.stderr.write(`\n${msg}\n${command ? `${command}\n` : ''}\n`);
  else log('warn', msg, { command });
}
