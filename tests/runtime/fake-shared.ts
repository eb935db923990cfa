/** A module that fake-engine.ts and fake-chunk.ts both import, so that the bundler creates a shared chunk. */
export type Level = { name: string };
export const shared: Level = { name: 'shared by engine and chunk' };
