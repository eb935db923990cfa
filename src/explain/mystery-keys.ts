/** The name under which a solved mystery is saved: in the browser, in work files, and in class.sqlite. */

/** Saved work knows these mysteries by the name of a program. */
export const formerPrograms: ReadonlyMap<string, string> = new Map([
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

export const progressKey = (id: string): string => formerPrograms.get(id) ?? `mysteries/${id}`;

/** For a mystery from a link, which has no ID. */
export const linkedProgressKey = (hash: string): string => `linked-mysteries/${hash}`;

/** Everything else that can be solved is an exercise. */
export const isMysteryKey = (key: string): boolean =>
  /^(?:linked-)?mysteries\//.test(key) || [...formerPrograms.values()].includes(key);
