/** The finale renames the nodes of the book's clusters, so a plugin can't win by knowing them. */

/** They have no digits, and their order isn't that of the alphabet. */
const NAMES = ['maple', 'birch', 'willow', 'cedar', 'spruce', 'alder', 'oak', 'elm'];

export const withRenamedNodes = (cluster: string): string =>
  cluster.replace(/(?<=name: )node-(\d+)$/gm, (name, number) => NAMES[number - 1] ?? name);
