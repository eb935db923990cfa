/** How large a mystery may be. */

export const MYSTERY_BYTES_MAX = 65_536;
/** Clusters take longer to simulate with every node. */
export const NODES_MAX = 10;
/** The length of a name's value, after the names in it have been filled in. */
export const NAME_CHARS_MAX = 1_000;

/** How long setting up or checking a mystery may take, in real time. */
export const MYSTERY_TIMEOUT_MS = 60_000;
export const TOO_MUCH_WORK = 'The mystery needs fewer Pods, or shorter waits.';
