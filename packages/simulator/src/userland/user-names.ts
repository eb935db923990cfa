/** Looks up users in /etc/passwd, and groups in /etc/group. Source: passwd(5), group(5). */
import { PASSWD } from '../linux/accounts.ts';
import { GROUPS } from '../linux/distributions.ts';
import { nodeAt } from '../linux/files.ts';
import type { MountNamespace } from '../linux/mounts.ts';
import type { LinuxProcess } from '../linux/process.ts';

interface Account {
  readonly name: string;
  readonly id: number;
  /** A user's primary group. */
  readonly gid: number;
  readonly home: string;
}

/** Finds a user or group by its name or id. A machine without the file has the usual system accounts. */
export function findAccount(
  files: MountNamespace,
  database: 'passwd' | 'group',
  key: string | number,
): Account | undefined {
  const node = nodeAt(files.root, `/etc/${database}`);
  const text = node?.kind === 'file' ? node.text : { passwd: PASSWD, group: GROUPS }[database];
  for (const line of text.split('\n')) {
    const [name, , id, gid, , home = ''] = line.split(':');
    if (name && (name === key || id === String(key))) return { name, id: Number(id), gid: Number(gid), home };
  }
  return undefined;
}

/** Returns a user's name, or the id if the user has none. */
export const userName = ({ files }: LinuxProcess, id: number): string =>
  findAccount(files, 'passwd', id)?.name ?? String(id);

export const groupName = ({ files }: LinuxProcess, id: number): string =>
  findAccount(files, 'group', id)?.name ?? String(id);
