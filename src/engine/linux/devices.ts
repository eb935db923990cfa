/** The files in /dev. Source: null(4). */
import type { Simulation } from '../sim/simulation.ts';
import { millis } from '../sim/time.ts';
import { type Device, type Directory, directory, file, ZEROS } from './files.ts';
import { discard, type Input, nothing } from './streams.ts';

export function device(parts: Pick<Device, 'input' | 'output'> = {}): Device {
  const { mode, uid, gid, modified } = file('', 0o666);
  return { kind: 'device', mode, uid, gid, modified, ...parts };
}

/** Reading takes time, so a program that never stops reading doesn't stop the clock. */
export function devices(sim: Simulation): Directory {
  const zeros: Input = {
    read: (wait) => wait<string>('/dev/zero', (wake) => sim.after(millis(1), () => wake(ZEROS))),
  };
  return directory([
    ['null', device({ input: () => nothing, output: () => discard })],
    ['zero', device({ input: () => zeros })],
    ['shm', directory([], 0o1777)],
    ['pts', directory()],
  ]);
}
