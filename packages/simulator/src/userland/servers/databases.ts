/**
 * Minimal database servers that check their startup requirements and listen on a port. Only Redis stores
 * data.
 * Source: docker-library's entrypoints, redis 8.
 */

import { ownValue } from '../../api/own-value.ts';
import { ConnectionError, type Listener } from '../../linux/network.ts';
import type { LinuxProcess } from '../../linux/process.ts';
import { bind, serve } from '../../linux/sockets.ts';
import { optionOf } from '../options.ts';
import { linesOf, type Program, resolveHost } from '../program.ts';
import { readOptions } from '../simulated-flags.ts';
import { noteMemoryNeeds } from './memory-needs.ts';
import { noteReadOnlyFolders } from './written-folders.ts';

interface Database {
  readonly port: number;
  /** The flags that set the port. `addressFlags` set the listen address. */
  readonly portFlags: readonly string[];
  readonly addressFlags: readonly string[];
  /**
   * At least one of these environment variables must be set. Otherwise, the server prints `refusal` and
   * exits.
   */
  readonly needs?: readonly string[];
  readonly refusal?: string;
  /** Returns an error message if the data folder must be empty, but contains a new disk's `lost+found`. */
  readonly checkFolder?: (process: LinuxProcess, args: readonly string[]) => string | undefined;
  readonly ready: string;
}

const databases: Readonly<Record<string, Database>> = {
  postgres: {
    port: 5432,
    portFlags: ['-p', 'port'],
    addressFlags: ['-h', 'listen_addresses'],
    needs: ['POSTGRES_PASSWORD', 'POSTGRES_HOST_AUTH_METHOD'],
    refusal:
      'Error: Database is uninitialized and superuser password is not specified.\n       Set POSTGRES_PASSWORD.\n',
    checkFolder: ({ environment, files }) => {
      const folder = environment.get('PGDATA') ?? '/var/lib/postgresql/data';
      if (!files.exists(`${folder}/lost+found`) || files.exists(`${folder}/PG_VERSION`)) return undefined;
      return `initdb: error: directory "${folder}" exists but is not empty\ninitdb: detail: It contains a lost+found directory, perhaps due to it being a mount point.`;
    },
    ready: 'LOG:  database system is ready to accept connections\n',
  },
  mysqld: {
    port: 3306,
    portFlags: ['--port'],
    addressFlags: ['--bind-address'],
    needs: ['MYSQL_ROOT_PASSWORD', 'MYSQL_ALLOW_EMPTY_PASSWORD', 'MYSQL_RANDOM_ROOT_PASSWORD'],
    refusal:
      '[ERROR] [Entrypoint]: Database is uninitialized and password option is not specified\n    Set MYSQL_ROOT_PASSWORD.\n',
    // Only MySQL 5 fails. MySQL 8 ignores `lost+found`.
    checkFolder: ({ files, group }, args) =>
      /^5\b/.test(group.image.tag ?? '') &&
      files.exists('/var/lib/mysql/lost+found') &&
      !/ignore.db.dir|datadir/.test(`${args}`)
        ? '[ERROR] --initialize specified but the data directory has files in it. Aborting.'
        : undefined,
    ready: '[System] [Server] /usr/sbin/mysqld: ready for connections. port: 3306\n',
  },
  mongod: {
    port: 27_017,
    portFlags: ['--port'],
    addressFlags: ['--bind_ip'],
    ready: '{"s":"I","c":"NETWORK","msg":"Waiting for connections","attr":{"port":27017}}\n',
  },
  memcached: { port: 11_211, portFlags: ['-p', '--port'], addressFlags: ['-l', '--listen'], ready: '' },
};

/** Returns the database server with this program name, such as `mysqld`, if there is one. */
export function databaseOf(name: string): Program | undefined {
  const database = ownValue(databases, name);
  if (!database) return undefined;
  return (process, args) =>
    asksVersion(args) ? refuseVersion(process) : serveDatabase(process, database, args);
}

const asksVersion = (args: readonly string[]): boolean =>
  args.includes('--version') || /^-[vV]$/.test(String(args));

async function refuseVersion(process: LinuxProcess): Promise<number> {
  return process.fail(
    `${process.name}: this page doesn't know the version. The image's tag is ${process.group.image.tag}.`,
  );
}

async function serveDatabase(
  process: LinuxProcess,
  database: Database,
  args: readonly string[],
): Promise<number> {
  const { needs, refusal, ready } = database;
  if (needs && !needs.some((name) => process.environment.get(name)))
    return process.fail((refusal ?? '').trimEnd());
  const notEmpty = database.checkFolder?.(process, args);
  if (notEmpty) return process.fail(notEmpty);
  const port = Number(optionOf(args, ...database.portFlags) ?? database.port);
  const addresses = bind(process, port, optionOf(args, ...database.addressFlags));
  noteMemoryNeeds(process);
  noteReadOnlyFolders(process);
  await process.print(ready.replace(String(database.port), String(port)));
  return serve(process, [port], { text: () => '', addresses }, STOP_SIGNALS);
}

const STOP_SIGNALS = [2, 3, 15];
const REDIS_PORT = 6379;

export const redisServer: Program = async (process, args) => {
  if (asksVersion(args)) return refuseVersion(process);
  const settings = readRedisSettings(process, args);
  const port = Number(settings.get('port') ?? REDIS_PORT);
  const addresses = bind(process, port, settings.get('bind'));
  const keys = new Map<string, string>();
  noteMemoryNeeds(process);
  await process.print('* Ready to accept connections tcp\n');
  const text = (line: string): string => runRedisCommand(keys, line.match(/"[^"]*"|\S+/g) ?? []);
  return serve(process, [port], { text, addresses }, STOP_SIGNALS);
};

/** Reads Redis's settings from its configuration file and its flags. Flags override the file. */
function readRedisSettings(process: LinuxProcess, args: readonly string[]): Map<string, string> {
  const [path = '', ...flags] = args.join(' ').split(/(?:^| )--/);
  const text = path ? process.files.read(process.path(path), process.user) : '';
  const settingOf = (line: string) => line.trim().split(/\s+(.*)/, 2) as [string, string];
  const inFile = linesOf(text)
    .filter((line) => /^\s*\w/.test(line))
    .map(settingOf);
  const others = inFile.map(([name]) => name).filter((name) => name !== 'port' && name !== 'bind');
  if (others.length > 0)
    process.notSimulated(
      `${others.slice(0, 5).join(', ')} in the configuration of redis`,
      'Only port and bind have an effect here.',
    );
  return new Map([...inFile, ...flags.map(settingOf)]);
}

function runRedisCommand(keys: Map<string, string>, words: readonly string[]): string {
  const [command = '', key = '', value = ''] = words.map((word) => word.replaceAll('"', ''));
  const stored = keys.get(key);
  switch (command.toUpperCase()) {
    case 'PING':
      return 'PONG';
    case 'SET':
      keys.set(key, value);
      return 'OK';
    case 'GET':
      return stored === undefined ? '(nil)' : `"${stored}"`;
    case 'INCR': {
      const next = String(Number(stored ?? 0) + 1);
      keys.set(key, next);
      return `(integer) ${next}`;
    }
    case 'DEL':
      return `(integer) ${Number(keys.delete(key))}`;
    case 'KEYS':
      return [...keys.keys()].map((name, index) => `${index + 1}) "${name}"`).join('\n') || '(empty array)';
    default:
      return `(error) ERR unknown command '${command}', with args beginning with: `;
  }
}

/** Sends the command in the arguments to Redis. Without one, sends each line of standard input. */
export const redisCli: Program = async (process, args) => {
  const { flags, operands } = readOptions('redis-cli', args);
  const host = flags.get('h') ?? '127.0.0.1';
  const address = (await resolveHost(process, host)) ?? '';
  const port = Number(flags.get('p') ?? REDIS_PORT);
  let server: Listener;
  try {
    if (!address) throw new ConnectionError('unknown host');
    server = await process.network.connect(address, port, process.wait);
  } catch (error) {
    if (!(error instanceof ConnectionError)) throw error;
    return process.fail(`Could not connect to Redis at ${host}:${port}: ${error.message}`);
  }
  const answerTo = (line: string): string => `${server.text?.(line) ?? ''}\n`;
  if (operands.length > 0) return process.finish(answerTo(operands.join(' ')));
  for await (const line of process.lines()) {
    if (line === 'exit') break;
    await process.print(answerTo(line));
  }
  return 0;
};
