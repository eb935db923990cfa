/**
 * Reads the kubelet's systemd unit, which has its command line. Source: systemd.service(5), systemd.exec(5).
 */
import { dropInsOf, unitPath } from '../../containerd/node/unit-files.ts';
import { type Directory, nodeAt } from '../../linux/files.ts';
import { KUBELET_PROGRAM } from './node-files.ts';

export function textAt(disk: Directory, path: string): string | undefined {
  const entry = nodeAt(disk, path);
  return entry?.kind === 'file' ? entry.text : undefined;
}

/** Returns the text of kubelet.service, followed by its drop-in files. */
export const readUnit = (disk: Directory): string =>
  [unitPath('kubelet'), ...dropInsOf(disk, 'kubelet')].map((path) => textAt(disk, path)).join('\n');

/**
 * Returns the unit's `ExecStart` command as a list of words, with variables expanded. Like systemd, reads
 * each `EnvironmentFile` at every start, even without a `daemon-reload`.
 */
export function parseExecStart(unit: string, disk: Directory): string[] {
  const lines = unit.replace(/\\\r?\n/g, ' ');
  const values = (key: string): string[] =>
    Array.from(lines.matchAll(new RegExp(`^[ \\t]*${key} *=(.*)$`, 'gm')), ([, value = '']) => value.trim());
  const assignments = [
    ...values('Environment').flatMap((value) => value.match(/(?:"[^"]*"|\S)+/g) ?? []),
    ...values('EnvironmentFile').flatMap((path) => textAt(disk, path.replace(/^-/, ''))?.split('\n') ?? []),
  ];
  const variables = new Map(
    assignments.map(
      (text) => text.replace(/["']/g, '').trim().split(/=(.*)/).slice(0, 2) as [string, string],
    ),
  );
  return (values('ExecStart').at(-1) ?? KUBELET_PROGRAM)
    .replace(/\$\{?(\w+)\}?/g, (_, name: string) => variables.get(name) ?? '')
    .split(/\s+/)
    .filter(Boolean);
}
