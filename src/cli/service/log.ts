/** The log of a webhook or an extender: one JSON object per line, on standard error. */

export type Level = 'info' | 'warn' | 'error';

export function log(level: Level, msg: string, fields: object = {}): void {
  process.stderr.write(`${JSON.stringify({ time: new Date().toISOString(), level, msg, ...fields })}\n`);
}
