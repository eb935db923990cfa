/** How large a mystery may be. */

export const MYSTERY_BYTES_MAX = 65_536;
/** The maximum number of nodes. Each one makes the simulation slower. */
export const NODES_MAX = 10;
/** The maximum length of a `<name>` placeholder's value, after the placeholders within it are filled in. */
export const NAME_CHARS_MAX = 1_000;

/** How long setting up or checking a mystery may take, in real time. */
export const MYSTERY_TIMEOUT_MS = 60_000;
export const TOO_MUCH_WORK = 'The mystery needs fewer Pods, or shorter waits.';
