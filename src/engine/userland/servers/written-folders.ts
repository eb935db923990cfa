/** Only nginx writes files when it starts here. If another server would fail on a read-only root, the reader gets a note. */
import type { LinuxProcess } from '../../linux/process.ts';

/** By the image's name, the folders outside its volumes that it writes a socket, a lock or a log to. */
const written: readonly (readonly [image: RegExp, folders: readonly string[]])[] = [
  [/\/(postgres|postgis|pgvector)$/, ['/var/run/postgresql']],
  [/\/(mysql|mariadb)$/, ['/var/run/mysqld', '/tmp']],
  [/\/mongo$/, ['/tmp']],
  [/\/httpd$/, ['/usr/local/apache2/logs']],
  [/\/wordpress$/, ['/var/run/apache2', '/tmp']],
];

export function noteReadOnlyFolders(process: LinuxProcess): void {
  const { files, group } = process;
  const isReadOnly = (path: string): boolean =>
    files.exists(path)
      ? files.mountOf(files.find(path).path).readOnly
      : isReadOnly(path.replace(/\/[^/]*$/, '') || '/');
  const folders = written.find(([name]) => name.test(group.image.repository))?.[1].filter(isReadOnly) ?? [];
  if (folders.length > 0)
    process.notSimulated(
      `the files that ${group.image.repository.replace('library/', '')} writes when it starts`,
      `On a read-only root file system, the real one usually exits. Mount an emptyDir at ${folders.join(' and ')}.`,
    );
}
