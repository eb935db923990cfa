/** The files in /dev. Source: null(4), random(4), and Linux's admin-guide/devices.txt. */
import type { Simulation } from '../sim/simulation.ts';
import { millis } from '../sim/time.ts';
import { Errno } from './errno.ts';
import { type Device, type Directory, directory, file, link, place, ZEROS } from './files.ts';
import { diskOf } from './machine.ts';
import { discard, emptyInput, type Input } from './streams.ts';

/** A device file, in the format of the OCI runtime spec's `config.json`. */
export interface DeviceFile {
  readonly path: string;
  /** `c` for a character device, or `b` for a block device. */
  readonly type: 'c' | 'b';
  readonly major: number;
  readonly minor: number;
  readonly fileMode: number;
  readonly uid: number;
  readonly gid: number;
}

export const ROOT_DISK = '/dev/vda1';
const DISK_GROUP = 6;
const RANDOM_BYTES_PER_READ = 4_096;

const characterDevice = (name: string, major: number, minor: number, fileMode = 0o666): DeviceFile => ({
  path: `/dev/${name}`,
  type: 'c',
  major,
  minor,
  fileMode,
  uid: 0,
  gid: 0,
});

/** The devices that runc creates in every container. */
const defaultDevices = [
  characterDevice('full', 1, 7),
  characterDevice('null', 1, 3),
  characterDevice('random', 1, 8),
  characterDevice('tty', 5, 0),
  characterDevice('urandom', 1, 9),
  characterDevice('zero', 1, 5),
];

/** All devices of a node, sorted by path. */
export const nodeDevices: readonly DeviceFile[] = [
  ...defaultDevices,
  characterDevice('fuse', 10, 229),
  characterDevice('kmsg', 1, 11, 0o644),
  characterDevice('net/tun', 10, 200),
  { path: ROOT_DISK, type: 'b' as const, major: 254, minor: 1, fileMode: 0o660, uid: 0, gid: DISK_GROUP },
].sort((a, b) => (a.path < b.path ? -1 : 1));

export function device(parts: Partial<Omit<Device, 'kind'>> = {}): Device {
  const { mode, uid, gid, modified } = file('', 0o666);
  return { kind: 'device', mode, uid, gid, modified, ...parts };
}

/** Creates a /dev directory with the default devices, plus `extraDevices`. */
export function createDevDirectory(
  sim: Simulation,
  nodeName: string,
  extraDevices: readonly DeviceFile[] = [],
): Directory {
  const root = directory();
  for (const listed of [...defaultDevices, ...extraDevices])
    place(root, listed.path.slice('/dev'.length), deviceFor(sim, nodeName, listed));
  for (const [index, name] of ['stdin', 'stdout', 'stderr'].entries())
    place(root, name, link(`/proc/self/fd/${index}`));
  place(root, 'fd', link('/proc/self/fd'));
  place(root, 'shm', directory([], 0o1777));
  place(root, 'pts', directory());
  return root;
}

/** Creates a device file. As in Linux, its type and its major and minor numbers decide how it behaves. */
export function deviceFor(sim: Simulation, nodeName: string, spec: Omit<DeviceFile, 'path'>): Device {
  const known = nodeDevices.find(
    ({ type, major, minor }) => type === spec.type && major === spec.major && minor === spec.minor,
  );
  return device({
    mode: spec.fileMode,
    gid: spec.gid,
    ...(spec.type === 'b' && { block: { major: spec.major, minor: spec.minor } }),
    isRestricted: !known || !defaultDevices.includes(known),
    ...driver(sim, nodeName, known?.path),
  });
}

/** An empty disk without a filesystem. Each program that opens it reads or writes from its start. */
export function rawDisk(minor: number, bytes: number): Device {
  let written = '';
  return device({
    mode: 0o660,
    gid: DISK_GROUP,
    block: { major: 254, minor },
    isRestricted: true,
    input: () => {
      let at = 0;
      return {
        read: async () => {
          const text = (at < written.length ? written.slice(at) : ZEROS).slice(0, bytes - at);
          at += text.length;
          return text || undefined;
        },
      };
    },
    output: () => {
      let at = 0;
      return {
        write: (text) => {
          if (at + text.length > bytes) throw new Errno('ENOSPC');
          written = written.slice(0, at) + text + written.slice(at + text.length);
          at += text.length;
        },
      };
    },
  });
}

function driver(sim: Simulation, nodeName: string, path: string | undefined): Partial<Device> {
  // Each read takes a simulated millisecond. Otherwise, an endless read loop would freeze the simulation.
  const endless = (next: () => string) => (): Input => ({
    read: (wait) => wait<string>(`${path}`, (wake) => sim.after(millis(1), () => wake(next()))),
  });
  const fail = (code: Errno['code']) => (): never => {
    throw new Errno(code);
  };
  switch (path) {
    case '/dev/zero':
      return { input: endless(() => ZEROS), output: () => discard };
    case '/dev/full':
      return { input: endless(() => ZEROS), output: () => ({ write: fail('ENOSPC') }) };
    case '/dev/random':
    case '/dev/urandom':
      return { input: endless(() => randomText(sim, nodeName)), output: () => discard };
    case ROOT_DISK:
      return { content: diskOf(sim, nodeName) };
    case '/dev/tty':
    case undefined:
      return { input: fail('ENXIO'), output: fail('ENXIO') };
    default:
      return { input: () => emptyInput, output: () => discard };
  }
}

/** Returns random bytes. They're all ASCII, because simulated files hold text. */
function randomText(sim: Simulation, nodeName: string): string {
  const random = sim.random(`urandom/${nodeName}`);
  return String.fromCharCode(...Array.from({ length: RANDOM_BYTES_PER_READ }, () => random.below(128)));
}
