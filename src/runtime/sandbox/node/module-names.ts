/** The modules of Node.js that the sandbox simulates, and their exports. They're enough for a webhook or an extender. */
export const simulatedExports = {
  events: ['EventEmitter', 'once'],
  http: ['createServer'],
  'stream/consumers': ['json', 'text'],
} as const;

export type SimulatedModule = keyof typeof simulatedExports;

/**
 * Returns the simulated module that a specifier names, with or without `node:`, or undefined if there's none.
 */
export function simulatedModule(specifier: string): SimulatedModule | undefined {
  const name = specifier.replace(/^node:/, '');
  return Object.hasOwn(simulatedExports, name) ? (name as SimulatedModule) : undefined;
}
