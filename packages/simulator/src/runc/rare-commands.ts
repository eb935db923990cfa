/** The runc commands that aren't needed to start a Pod: `exec`, `kill`, `delete`, `ps` and `update`. */
import { type Micros, millis } from '../sim/time.ts';
import { exitCodes, type Runc } from './runc.ts';

/** How long each command takes. Source: recordings/story/nginx.json, minus the overhead of recording. */
const KILL_MICROS = millis(5);
const DELETE_MICROS = millis(9);
const EXEC_MICROS = millis(34);

/** Records a runc command and waits for `span`. The command's effect is simulated in containerd. */
const run = (runc: Runc, id: string, argv: string[], span: Micros): Promise<void> =>
  runc.run(id, argv, span, async () => {
    await runc.sim.sleep(span);
    return exitCodes.success;
  });

/** Starts another process in a container. */
export async function exec(runc: Runc, id: string, bundle: string, process: string): Promise<void> {
  const argv = ['exec', '--process', `/tmp/runc-process${process.slice(0, 10)}`, '--detach'];
  const pidFile = ['--pid-file', `${bundle}/${process}.pid`];
  await run(runc, id, [...argv, ...pidFile, id], EXEC_MICROS);
}

export const kill = (runc: Runc, id: string, signal: number, all: boolean): Promise<void> =>
  run(runc, id, ['kill', ...(all ? ['--all'] : []), id, String(signal)], KILL_MICROS);

export async function remove(runc: Runc, id: string, ...flags: string[]): Promise<void> {
  await runc.run(id, ['delete', ...flags, id], DELETE_MICROS, async () => {
    await runc.sim.sleep(DELETE_MICROS);
    runc.containers.get(id)?.fifo.close();
    runc.containers.delete(id);
    return exitCodes.success;
  });
}

/** Runs `runc delete --force`, as containerd does after a shim exits. Usually, nothing is left to delete. */
export const ensureRemoved = (runc: Runc, id: string): Promise<void> => remove(runc, id, '--force');

/** Lists the container's processes. */
export const ps = (runc: Runc, id: string): Promise<void> =>
  run(runc, id, ['ps', '--format', 'json', id], KILL_MICROS);

/**
 * Runs `runc update`, which reads new limits from standard input and writes them to the container's cgroup.
 */
export const update = (runc: Runc, id: string): Promise<void> =>
  run(runc, id, ['update', '--resources=-', id], KILL_MICROS);
