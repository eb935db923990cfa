/** The commands of runc that few runs need: `exec`, `kill`, `delete`, `ps` and `update`. */
import { type Micros, millis } from '../sim/time.ts';
import type { Runc } from './runc.ts';

/** Modelled: the durations of golden/story/nginx.json without its shell wrappers. */
const KILL_MICROS = millis(5);
const DELETE_MICROS = millis(9);
const EXEC_MICROS = millis(34);

const lasts =
  ({ sim }: Runc, span: Micros): (() => Promise<void>) =>
  () =>
    sim.sleep(span);

/** Starts another process in a container. */
export async function exec(runc: Runc, id: string, bundle: string, process: string): Promise<void> {
  const argv = ['exec', '--process', `/tmp/runc-process${process.slice(0, 10)}`, '--detach'];
  const pidFile = ['--pid-file', `${bundle}/${process}.pid`];
  await runc.run('exec', { id }, [...argv, ...pidFile, id], EXEC_MICROS, lasts(runc, EXEC_MICROS));
}

export async function kill(runc: Runc, id: string, signal: number, all: boolean): Promise<void> {
  const argv = ['kill', ...(all ? ['--all'] : []), id, String(signal)];
  await runc.run('kill', { id }, argv, KILL_MICROS, lasts(runc, KILL_MICROS));
}

export async function remove(runc: Runc, id: string, ...flags: string[]): Promise<void> {
  await runc.run('delete', { id }, ['delete', ...flags, id], DELETE_MICROS, async () => {
    await runc.sim.sleep(DELETE_MICROS);
    runc.containers.get(id)?.fifo.close();
    runc.containers.delete(id);
  });
}

/** What containerd runs when a shim has ended. Usually, there's nothing left to delete. */
export const ensureRemoved = (runc: Runc, id: string): Promise<void> => remove(runc, id, '--force');

/** Lists the container's processes. */
export async function ps(runc: Runc, id: string): Promise<void> {
  await runc.run('ps', { id }, ['ps', '--format', 'json', id], KILL_MICROS, lasts(runc, KILL_MICROS));
}

/** Writes other limits into the container's cgroup. It reads them from standard input. */
export async function update(runc: Runc, id: string): Promise<void> {
  const argv = ['update', '--resources=-', id];
  await runc.run('update', { id }, argv, KILL_MICROS, lasts(runc, KILL_MICROS));
}
