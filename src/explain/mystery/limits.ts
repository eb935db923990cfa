/** How large a mystery may be. */

export const MYSTERY_BYTES_MAX = 65_536;
/** How many YAML values a file may have, and how deep they may be nested. */
export const VALUES_MAX = 5_000;
export const DEPTH_MAX = 30;
export const ALIASES_MAX = 50;
/** Clusters take longer to simulate with every node. */
export const NODES_MAX = 10;
/** The length of a name's value, after the names in it have been filled in. */
export const NAME_CHARS_MAX = 1_000;

/** How long setting up or checking a mystery may take, in real time. */
export const MYSTERY_TIMEOUT_MS = 60_000;
export const TOO_MUCH_WORK = 'The mystery needs fewer Pods, or shorter waits.';
