/**
 * Runs before each Vitest file, and resets the globals and the engine's `host` object. Test files share a
 * worker, in combinations that vary between runs, so one file's changes would leak into the next.
 */
import { vi } from 'vitest';
import { host } from '../src/sim/host.ts';

interface Originals {
  readonly host: typeof host;
  /** The real `Date`. A cluster that runs a reader's hooks replaces the global one. */
  readonly Date: DateConstructor;
}

const ORIGINALS = Symbol.for('one-pod.untouched-host');
const originals = ((globalThis as { [ORIGINALS]?: Originals })[ORIGINALS] ??= { host: { ...host }, Date });

vi.useRealTimers().unstubAllGlobals().unstubAllEnvs();
Object.assign(host, originals.host);
globalThis.Date = originals.Date;
