/** Finds the simulated program for a process's command line, and runs it. */

import { ownValue } from '../api/own-value.ts';
import { componentPrograms } from '../linux/component-programs.ts';
import { checkSystemCall } from '../linux/credentials.ts';
import { errnoOf } from '../linux/errno.ts';
import { interpreterOf, isScript } from '../linux/execve.ts';
import { baseName, Errno, nodeAt } from '../linux/files.ts';
import { ConnectionError } from '../linux/network.ts';
import type { LinuxProcess } from '../linux/process.ts';
import { isLanguageError } from '../sim/language-errors.ts';
import { awk } from './commands/awk.ts';
import { dd } from './commands/bytes.ts';
import * as dns from './commands/dns.ts';
import * as editors from './commands/editors.ts';
import * as files from './commands/files.ts';
import * as grep from './commands/grep.ts';
import * as ip from './commands/ip.ts';
import * as kernel from './commands/kernel.ts';
import * as network from './commands/network.ts';
import { shell } from './commands/shell.ts';
import * as sockets from './commands/sockets.ts';
import * as system from './commands/system.ts';
import { tar } from './commands/tar.ts';
import * as text from './commands/text.ts';
import * as workloads from './commands/workloads.ts';
import { UsageError } from './options.ts';
import { printf } from './printf.ts';
import { isBusybox, NotExecutable, type Program } from './program.ts';
import { appOf } from './servers/apps.ts';
import { databaseClients } from './servers/database-clients.ts';
import { databaseOf, redisCli, redisServer } from './servers/databases.ts';
import { httpd, python } from './servers/file-servers.ts';
import { noteMemoryNeeds } from './servers/memory-needs.ts';
import { nginx } from './servers/nginx.ts';
import { dockerEntrypoint } from './servers/nginx-entrypoint.ts';
import { nodeStandIn } from './servers/node.ts';
import { unknownServer } from './servers/unknown-server.ts';
import { noteReadOnlyFolders } from './servers/written-folders.ts';
import { noteUnsimulatedFlags } from './simulated-flags.ts';
import { test } from './test-expression.ts';

/** The programs by name. Each export of the modules that are spread here is a program with that name. */
export const programs: Readonly<Record<string, Program>> = {
  awk,
  ...dns,
  ...editors,
  ...files,
  ...grep,
  ...ip,
  ...kernel,
  ...network,
  ...sockets,
  ...system,
  ...text,
  ...workloads,
  dd,
  'dumb-init': system.tini,
  sh: shell,
  ash: shell,
  bash: shell,
  dash: shell,
  true: () => 0,
  false: () => 1,
  pwd: (process) => process.finish(`${process.cwd}\n`),
  printf: (process, [format = '', ...values]) => process.finish(printf(format, values)),
  test,
  '[': (process, args) => test(process, args.slice(0, -1)),
  which,
  nginx,
  'nginx-debug': nginx,
  tar,
  httpd,
  python,
  python3: python,
  ...databaseClients,
  'redis-server': redisServer,
  'redis-cli': redisCli,
  'docker-entrypoint.sh': dockerEntrypoint,
  'stand-in': standInEntrypoint,
};

const PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

/** Returns the path of a program's file, if it exists. A name without a slash is searched for in `$PATH`. */
export function findExecutable(process: LinuxProcess, name: string): string | undefined {
  const { group, environment } = process;
  const candidates = name.includes('/')
    ? [process.path(name)]
    : (environment.get('PATH') ?? PATH).split(':').map((folder) => `${folder}/${name}`);
  return candidates.find((candidate) => group.files.exists(candidate));
}

async function which(process: LinuxProcess, names: readonly string[]): Promise<number> {
  let status = 0;
  for (const name of names) {
    const path = findExecutable(process, name);
    if (path) await process.print(`${path}\n`);
    else status = 1;
  }
  return status;
}

/**
 * Whether the process's program is one that the engine doesn't implement. False for scripts and for paths
 * that don't exist.
 */
export function isUnsimulated(process: LinuxProcess): boolean {
  const path = findExecutable(process, process.name);
  if (path === undefined) return !process.name.includes('/');
  const { node, path: real } = process.files.find(path);
  const isBinary = node.kind === 'file' && node.text === '' && (node.mode & 0o111) !== 0;
  return isBinary && ![path, real].some((each) => Object.hasOwn(programs, baseName(each)));
}

/**
 * Runs the program in `process.argv`, and returns its exit status. Throws NotExecutable if it's missing or
 * can't be executed.
 */
export async function execute(process: LinuxProcess): Promise<number> {
  const [name = '', ...args] = process.argv;
  const path = findExecutable(process, name);
  if (path === undefined) {
    if (!process.group.mayHave(name)) throw new NotExecutable('ENOENT', name);
    return runStandIn(process, args, 'may be');
  }
  const { node, path: real } = process.files.find(path);
  if (node.kind !== 'file' || (node.mode & 0o111) === 0) throw new NotExecutable('EACCES', name);
  const refused = errnoOf(() => checkSystemCall(process.user, 'execve'));
  if (refused) throw new NotExecutable(refused.code, name);
  if (isScript(node)) return runScript(process, node.text, [name.includes('/') ? name : path, ...args]);
  const base = path.split('/').pop() ?? '';
  const program =
    ownValue(programs, base) ?? ownValue(programs, real.split('/').pop() ?? '') ?? databaseOf(base);
  if (program) return runAndReportErrors(process, program, args);
  return runStandIn(process, args, 'is');
}

/** Runs the interpreter that a script's first line names. `argv` is the script's path and its arguments. */
function runScript(process: LinuxProcess, script: string, argv: readonly string[]): Promise<number> {
  const [interpreter, ...argument] = interpreterOf(script) ?? [];
  // Linux refuses a script without `#!`, so the shell that tried to start it runs it itself.
  if (interpreter === undefined) return runAndReportErrors(process, shell, argv, 'sh');
  const path = process.path(interpreter);
  const node = nodeAt(process.files.root, path);
  if (!node && !(interpreter.startsWith('/') && process.group.mayHave(path)))
    throw new NotExecutable('ENOENT', process.name);
  if (node && (node.kind !== 'file' || (node.mode & 0o111) === 0))
    throw new NotExecutable('EACCES', process.name);
  const name = baseName(path);
  if (!node && !findExecutable(process, name))
    process.notSimulated(
      `whether ${process.group.image.repository.replace('library/', '')} has ${path}`,
      `If it doesn't, ${argv[0]} fails with "no such file or directory".`,
    );
  const args = [...argument, ...argv];
  process.argv = [interpreter, ...args];
  return Object.hasOwn(programs, name)
    ? runAndReportErrors(process, programs[name] as Program, args)
    : runStandIn(process, args, node ? 'is' : 'may be');
}

/**
 * Runs a placeholder for a program that the engine doesn't implement. As a probe, it succeeds. As the
 * container's main program, it runs as a server.
 */
async function runStandIn(
  process: LinuxProcess,
  args: readonly string[],
  certainty: 'is' | 'may be',
): Promise<number> {
  const { main, app } = process.group;
  if (process.isProbe) return 0;
  const isNode = baseName(process.name) === 'node';
  const component = componentPrograms(process.sim).get(process.group.image.repository);
  const running = process === main && component?.(process, args);
  if (running) return running;
  // Exit with 0 if the app is meant to finish, as in a Job. Do the same if a script captures its output, as
  // in `$(app)`, because the script would otherwise wait forever.
  if (app && rootAncestorOf(process) === main && (app.finishes || process.output !== main.output)) {
    app.hasSkipped = true;
    return 0;
  }
  if (isServer(process, main)) {
    noteMemoryNeeds(process);
    noteReadOnlyFolders(process);
    return runAndReportErrors(process, appOf(process) ?? (isNode ? nodeStandIn : unknownServer), args);
  }
  return process.fail(
    `${process.name} ${certainty} in this image, but it doesn't run on this page. Try cat, ls, env, ps, wget, or another everyday command.`,
    126,
  );
}

const rootAncestorOf = (process: LinuxProcess): LinuxProcess =>
  process.parent ? rootAncestorOf(process.parent) : process;

/**
 * Whether the process is the container's main program: the first process, its child, or another one that
 * writes to the container's log.
 */
const isServer = (process: LinuxProcess, main: LinuxProcess | undefined): boolean =>
  main !== undefined && (process === main || process.parent === main || process.output === main.output);

/** Runs an unknown image's entrypoint. Many images have none, so if `args` is a known command, runs that. */
function standInEntrypoint(process: LinuxProcess, args: readonly string[]): Promise<number> {
  const [first = ''] = args;
  const path = first && findExecutable(process, first);
  // Exclude nginx and httpd, because they need files that only their own images have.
  if (!path && Object.hasOwn(programs, first) && !/nginx|httpd/.test(first))
    return runAndReportErrors(process, programs[first] as Program, args.slice(1), first);
  const node = path ? process.files.find(path).node : undefined;
  const isCommand =
    node?.kind === 'file' && (node.text.startsWith('#!') || Object.hasOwn(programs, baseName(first)));
  if (!isCommand) return runStandIn(process, args, 'is');
  process.argv = args;
  return execute(process);
}

async function runAndReportErrors(
  process: LinuxProcess,
  program: Program,
  args: readonly string[],
  caller: string = baseName(process.name),
): Promise<number> {
  noteUnsimulatedFlags(process, caller, args);
  try {
    return await program(process, args);
  } catch (error) {
    // Hide the text of JavaScript's own errors, such as for an invalid regular expression, because it differs
    // between browsers.
    if (error instanceof Error && isLanguageError(error)) {
      process.noteFailure(error);
      return process.fail(`${process.name}: this page can't run that`, 2);
    }
    if (!(error instanceof UsageError || error instanceof Errno || error instanceof ConnectionError))
      throw error;
    if (!(error instanceof NotExecutable)) return process.fail(`${process.name}: ${error.message}`, 1);
    const what = describeExecFailure(caller, error.program.replace('\r', '\\r'), isBusybox(process));
    return process.fail(`${caller}: ${what}: ${error.message}`, error.code === 'ENOENT' ? 127 : 126);
  }
}

/**
 * Returns the error text with which `caller` reports that it couldn't run `program`, as in `timeout 5 nope`.
 */
function describeExecFailure(caller: string, program: string, isInBusybox: boolean): string {
  if (caller === 'xargs') return program;
  if (isInBusybox) return `can't execute '${program}'`;
  if (caller === 'env' || caller === 'nice') return `'${program}'`;
  if (caller === 'nsenter' || caller === 'unshare') return `failed to execute ${program}`;
  return `failed to run command '${program}'`;
}
