/**
 * Warns the reader if a real server would fail on a read-only root file system. Of the simulated servers,
 * only nginx writes files at startup.
 */
import type { LinuxProcess } from '../../linux/process.ts';

/** The folders outside its volumes where each image writes a socket, a lock or a log. */
const writtenFolders: readonly (readonly [image: RegExp, folders: readonly string[]])[] = [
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
  const folders =
    writtenFolders.find(([name]) => name.test(group.image.repository))?.[1].filter(isReadOnly) ?? [];
  if (folders.length > 0)
    process.notSimulated(
      `the files that ${group.image.repository.replace('library/', '')} writes when it starts`,
      `On a read-only root file system, the real one usually exits. Mount an emptyDir at ${folders.join(' and ')}.`,
    );
}
