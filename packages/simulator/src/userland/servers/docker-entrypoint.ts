/**
 * Simulates `exec "$@"`, which ends the official images' `docker-entrypoint.sh`. Source: their repositories.
 */

import { ownValue } from '../../api/own-value.ts';
import type { LinuxProcess } from '../../linux/process.ts';
import { isBusybox, NotExecutable } from '../program.ts';

/** The server that each image's entrypoint runs if the arguments start with a flag or a `.conf` file. */
const servers: Readonly<Record<string, string>> = {
  'library/memcached': 'memcached',
  'library/mongo': 'mongod',
  'library/mysql': 'mysqld',
  'library/node': 'node',
  'library/postgres': 'postgres',
  'library/redis': 'redis-server',
};

/**
 * The line of `exec "$@"` in nginx's script, for error messages. Other images get no line number, because
 * theirs varies by version.
 */
const NGINX_EXEC_LINE = 47;

export async function execArguments(process: LinuxProcess, args: readonly string[]): Promise<number> {
  const [first] = args;
  if (first === undefined) return 0;
  const server = ownValue(servers, process.group.image.repository);
  const [script, line] = server
    ? ['/usr/local/bin/docker-entrypoint.sh', 'exec']
    : [
        '/docker-entrypoint.sh',
        isBusybox(process) ? `exec: line ${NGINX_EXEC_LINE}` : `${NGINX_EXEC_LINE}: exec`,
      ];
  // Unlike dash, busybox's shell reads flags after `exec`.
  if (!server && isBusybox(process) && /^-[^-a]/.test(first))
    return process.fail(`${script}: ${line}: illegal option ${first.slice(0, 2)}`, 2);
  process.argv = server && /^-|\.conf$/.test(first) ? [server, ...args] : args;
  try {
    return await process.group.execute(process);
  } catch (error) {
    if (!(error instanceof NotExecutable)) throw error;
    const [why, exitCode] = error.code === 'ENOENT' ? ['not found', 127] : [error.message, 126];
    return process.fail(`${script}: ${line}: ${process.name}: ${why}`, exitCode);
  }
}
