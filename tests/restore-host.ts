/**
 * Runs before each Vitest file. Test files share a worker, and with it the engine's host and the globals. Which files
 * share one differs from run to run, so this undoes what the file before has changed.
 */
import { vi } from 'vitest';
import { host } from '../src/engine/sim/host.ts';

interface Untouched {
  readonly host: typeof host;
  /** A cluster with a reader's hooks replaces it. */
  readonly Date: DateConstructor;
}

const UNTOUCHED = Symbol.for('one-pod.untouched-host');
const untouched = ((globalThis as { [UNTOUCHED]?: Untouched })[UNTOUCHED] ??= { host: { ...host }, Date });

vi.useRealTimers().unstubAllGlobals().unstubAllEnvs();
Object.assign(host, untouched.host);
globalThis.Date = untouched.Date;
