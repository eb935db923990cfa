/**
 * Minimal database clients, enough for probes and tutorials to check that a database is up.
 * Source: postgresql 18, src/bin/scripts/pg_isready.c; mysql 8.4, client/mysqladmin.cc.
 */
import { ConnectionError } from '../../linux/network.ts';
import type { LinuxProcess } from '../../linux/process.ts';
import { optionOf } from '../options.ts';
import { type Program, resolveHost } from '../program.ts';

async function canConnect(process: LinuxProcess, host: string, port: number): Promise<boolean> {
  const address = host === 'localhost' ? '127.0.0.1' : await resolveHost(process, host);
  if (address === undefined) return false;
  try {
    await process.network.connect(address, port, process.wait);
    return true;
  } catch (error) {
    if (error instanceof ConnectionError) return false;
    throw error;
  }
}

const pgIsReady: Program = async (process, args) => {
  const host = optionOf(args, '-h', '--host');
  const port = Number(optionOf(args, '-p', '--port') ?? 5432);
  const isReady = await canConnect(process, host ?? 'localhost', port);
  const state = isReady ? 'accepting connections' : 'no response';
  return process.finish(`${host ?? '/var/run/postgresql'}:${port} - ${state}\n`, isReady ? 0 : 2);
};

const mysqlAdmin: Program = async (process, args) => {
  const host = optionOf(args, '-h', '--host') ?? 'localhost';
  if (await canConnect(process, host, Number(optionOf(args, '-P', '--port') ?? 3306)))
    return process.finish('mysqld is alive\n');
  return process.fail(`mysqladmin: connect to server at '${host}' failed`);
};

/** Creates an SQL client that runs the statement given with `option`. Only `SELECT <number>` is supported. */
const sqlClient =
  (
    option: readonly [string, string],
    [portFlag, usualPort]: readonly [string, number],
    show: (value: string) => string,
  ): Program =>
  async (process, args) => {
    const host = optionOf(args, '-h', '--host') ?? 'localhost';
    const port = Number(optionOf(args, portFlag, '--port') ?? usualPort);
    if (!(await canConnect(process, host, port)))
      return process.fail(`${process.name}: can't connect to the server on '${host}' (port ${port})`, 2);
    for (const name of ['PGPASSWORD', 'MYSQL_PWD'])
      if (process.environment.has(name))
        process.notSimulated(`the password in ${name}`, 'Any client can log in here.');
    const [, value] = /^\s*select\s+(\d+)\s*;?\s*$/i.exec(optionOf(args, ...option) ?? '') ?? [];
    if (value !== undefined) return process.finish(show(value));
    return process.fail(
      `${process.name}: the databases on this page have no tables. They only answer SELECT 1.`,
    );
  };

export const databaseClients: Readonly<Record<string, Program>> = {
  pg_isready: pgIsReady,
  mysqladmin: mysqlAdmin,
  psql: sqlClient(
    ['-c', '--command'],
    ['-p', 5432],
    (value) => ` ?column? \n----------\n${value.padStart(9)}\n(1 row)\n\n`,
  ),
  mysql: sqlClient(['-e', '--execute'], ['-P', 3306], (value) => `${value}\n${value}\n`),
};
