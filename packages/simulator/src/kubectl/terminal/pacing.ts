/**
 * Connects a running command to its terminal. Once per simulated second, the terminal gets the new output and decides
 * whether the command continues. The fixed interval keeps the simulation deterministic.
 */
import { type Micros, parseDuration, seconds } from '../../sim/time.ts';
import type { KubectlEnvironment } from '../session.ts';
import type { Terminal } from './terminal.ts';

const PACE_MICROS = seconds(1);

/** A running command: one kubectl, or a shell line that may run several. */
export interface PacedCommand {
  readonly environment: KubectlEnvironment;
  readonly stdout: string;
  readonly stderr: string;
  readonly streams: boolean;
  interrupt(): void;
}

/** How many characters of each command's output have been sent to its terminal. */
const shown = new WeakMap<PacedCommand, { readonly stdout: number; readonly stderr: number }>();

/**
 * Sends new output to the terminal, and returns its answer, such as `interrupt`. `reads` requests a line of
 * input.
 */
export async function pollTerminal(session: PacedCommand, reads = false): ReturnType<Terminal['pace']> {
  const { sim, terminal } = session.environment;
  if (!terminal) return 'go on';
  const { stdout, stderr, streams } = session;
  const before = shown.get(session);
  const progress = {
    now: sim.now,
    streams,
    stdout: streams ? stdout.slice(before?.stdout) : '',
    stderr: streams ? stderr.slice(before?.stderr) : '',
    ...(reads && { reads }),
  };
  if (streams) shown.set(session, { stdout: stdout.length, stderr: stderr.length });
  return sim.load(() => terminal.pace(progress));
}

/**
 * Starts polling the terminal, and interrupts the command on Ctrl-C, or once `interruptAfter` has passed
 * since `startedAt`. Returns a function that stops the polling.
 */
export function startPacing(session: PacedCommand, startedAt: Micros): () => void {
  const { sim, interruptAfter } = session.environment;
  const end = interruptAfter === undefined ? undefined : startedAt + parseDuration(interruptAfter);
  let over = false;
  sim.spawn('terminal', async () => {
    while (!over) {
      const left = end === undefined ? PACE_MICROS : Math.max(0, end - sim.now);
      await sim.sleep(Math.min(PACE_MICROS, left) as Micros);
      await sim.settled();
      if (over) return;
      if ((end !== undefined && sim.now >= end) || (await pollTerminal(session)) === 'interrupt')
        return session.interrupt();
    }
  });
  return () => {
    over = true;
  };
}
