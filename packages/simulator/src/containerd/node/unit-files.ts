/** systemd's files for a node's services. A service is enabled if it has a link in the folder of multi-user.target. */
import { type Directory, file, link, makeDirectories, nodeAt, place } from '../../linux/files.ts';
import { services, units } from './units.ts';

const PACKAGED = '/usr/lib/systemd/system';
const LOCAL = '/etc/systemd/system';
const WANTED = `${LOCAL}/multi-user.target.wants`;

export const unitPath = (unit: string): string => `${PACKAGED}/${unit}.service`;

export function installUnits(disk: Directory): void {
  for (const [unit, { line, restartAfter }] of Object.entries(services)) {
    const text = `[Unit]
Description=${units.get(unit)}

[Service]
ExecStart=${line.split(' ')[0]}
Restart=always
RestartSec=${restartAfter}

[Install]
WantedBy=multi-user.target
`;
    if (!nodeAt(disk, unitPath(unit))) place(disk, unitPath(unit), file(text));
    setEnabled(disk, unit, true);
  }
}

/** Lists the paths of a unit's drop-in files, in the order in which systemd reads them. */
export function dropInsOf(disk: Directory, unit: string): string[] {
  // A local file replaces a packaged one with the same name.
  const byName = new Map<string, string>();
  for (const folder of [PACKAGED, LOCAL].map((parent) => `${parent}/${unit}.service.d`)) {
    const entry = nodeAt(disk, folder);
    for (const name of entry?.kind === 'directory' ? entry.entries.keys() : [])
      if (name.endsWith('.conf')) byName.set(name, `${folder}/${name}`);
  }
  return [...byName].sort().map(([, path]) => path);
}

export const isEnabled = (disk: Directory, unit: string): boolean =>
  nodeAt(disk, `${WANTED}/${unit}.service`, { follow: false }) !== undefined;

/** Enables or disables a unit. Returns systemctl's message, or undefined if nothing changed. */
export function setEnabled(disk: Directory, unit: string, wanted: boolean): string | undefined {
  if (isEnabled(disk, unit) === wanted) return undefined;
  const { entries } = makeDirectories(disk, WANTED);
  const name = `${unit}.service`;
  if (wanted) entries.set(name, link(unitPath(unit)));
  else entries.delete(name);
  return wanted
    ? `Created symlink '${WANTED}/${name}' → '${unitPath(unit)}'.`
    : `Removed '${WANTED}/${name}'.`;
}
