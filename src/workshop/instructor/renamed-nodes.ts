/**
 * Renames a cluster's nodes for the contest's finale, so that a plugin can't win by hard-coding their names.
 */

/**
 * The new names. They have no digits and aren't in alphabetical order, so they don't give away the old ones.
 */
const NAMES = ['maple', 'birch', 'willow', 'cedar', 'spruce', 'alder', 'oak', 'elm'];

export const withRenamedNodes = (cluster: string): string =>
  cluster.replace(/(?<=name: )node-(\d+)$/gm, (name, number) => NAMES[number - 1] ?? name);
