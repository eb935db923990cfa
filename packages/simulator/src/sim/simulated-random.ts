/** Makes `Math.random` follow the seed, so that a run of a reader's code can be repeated. */

interface Bits {
  bits(): number;
}

/** The part of the engine's `host` that `simulateRandom` needs. */
export interface RandomHost {
  readonly simulation?: { readonly running: string | undefined; random(name: string): Bits } | undefined;
  hasSeededRandom: boolean;
}

/**
 * Replaces `Math.random`. Code that a simulation calls, such as a plugin, gets that simulation's numbers.
 * @param outside returns the generator for all other code. By default, that code gets the native
 * `Math.random`.
 */
export function simulateRandom(host: RandomHost, outside?: () => Bits): void {
  if (host.hasSeededRandom && !outside) return;
  host.hasSeededRandom = true;
  // biome-ignore lint/plugin: it's only for the reader's code
  const original = Math.random;
  Math.random = () => {
    const stream = host.simulation?.running ? host.simulation.random('Math.random') : outside?.();
    return stream ? stream.bits() / 0x1_0000_0000 : original();
  };
}
