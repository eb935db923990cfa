/** The keys under which solved mysteries are saved: in the browser, in work files, and in class.sqlite. */

/** The keys that don't have the form `mysteries/ID`, by mystery ID. Saved work has them, so they can't change. */
const IRREGULAR_KEYS: ReadonlyMap<string, string> = new Map([
  ['forbidden', 'gate/forbidden.ts'],
  ['kubectl-hangs', 'gate/lost-quorum.ts'],
  ['always-rejected', 'gate/webhook-outage.ts'],
  ['stuck-pending', 'handoff/stuck-pending.ts'],
  ['no-color', 'node/no-color.ts'],
  ['still-creating', 'node/still-creating.ts'],
  ['never-up', 'first-breath/never-up.ts'],
  ['not-ready', 'first-breath/not-ready.ts'],
  ['says-running', 'first-breath/says-running.ts'],
]);

export const progressKey = (id: string): string => IRREGULAR_KEYS.get(id) ?? `mysteries/${id}`;

/** Returns the key for a mystery that came in a link. It has no ID, so the key uses a hash of its text. */
export const linkedProgressKey = (hash: string): string => `linked-mysteries/${hash}`;

/** Whether a progress key belongs to a mystery rather than an exercise. */
export const isMysteryKey = (key: string): boolean =>
  /^(?:linked-)?mysteries\//.test(key) || [...IRREGULAR_KEYS.values()].includes(key);
