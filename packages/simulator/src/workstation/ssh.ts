/**
 * `ssh node-1 COMMAND` runs one command line on a node, and `ssh node-1` logs in.
 *
 * A login isn't a command that keeps running, because the cluster's clock would stand still between its lines. The
 * terminal sends each line as `ssh -S login node-1 LINE`, which continues with the folder and variables of the last one.
 * In the real ssh, `-S` also names a connection that's already open.
 */
import type { CommandResult } from '../kubectl/terminal/terminal.ts';
import type { LinuxProcess } from '../linux/process.ts';
import { SIGINT } from '../linux/signals.ts';
import { type Login, logins, newLogin, ROOT_HOME, type SshClient } from '../linux/ssh-client.ts';
import { chunksOf } from '../linux/streams.ts';
import { noteUnsimulatedFlags, parseFlags } from '../userland/simulated-flags.ts';
import { clusterNetworkOf } from './network.ts';

const SSH_FAILED = 255;
const NAMES_MAX = 12;
const BECOMES_ROOT = /^(sudo (-i|-s|--login|bash|sh)|(sudo )?su( -| -l)?( root)?)$/;

export interface SshTerminal {
  execute: SshClient['execute'];
  /**
   * Called with the open login that should get the terminal's next line, or with undefined if there's none.
   */
  onLogin(login: CommandResult['login']): void;
}

export async function ssh(process: LinuxProcess, terminal: SshTerminal): Promise<number> {
  const { host: typed, command, continues } = readArguments(process);
  const network = await clusterNetworkOf(process.sim);
  const host = network.machines().find((name) => network.addressOf(name) === typed) ?? typed;
  const refuse = (message: string): Promise<number> => {
    const names = network.machines();
    const more = names.length > NAMES_MAX ? ', …' : '.';
    return process.fail(
      `${message}\nYou can reach ${names.slice(0, NAMES_MAX).join(', ')}${more}`,
      SSH_FAILED,
    );
  };
  if (!host) return refuse('usage: ssh NODE [COMMAND]');
  let line = command;
  if (!line) for await (const text of chunksOf(process.input, process.wait)) line += text;
  const known = logins(process.sim);
  if (!line || (continues && !known.has(host))) known.set(host, newLogin());
  const login = !line || continues ? known.get(host) : undefined;
  if (BECOMES_ROOT.test(line)) {
    line = `echo "You're already root."`;
    if (login) login.innerShells++;
  }

  const { input, output, errors } = process;
  const result = await network.ssh(host, line === 'logout' ? 'exit' : line, {
    input,
    output,
    errors,
    login,
    execute: terminal.execute,
    onInterrupt: (interrupt) => process.handlers.set(SIGINT, interrupt),
  });
  if (!result && /^[\d.]+$/.test(host))
    return refuse(`ssh: connect to host ${host} port 22: No route to host`);
  if (!result) return refuse(`ssh: Could not resolve hostname ${host}: Name or service not known`);
  const isOpen = login !== undefined && !login.hasEnded && result.exitCode !== SSH_FAILED;
  terminal.onLogin(isOpen ? { host, sign: promptOf(host, login) } : undefined);
  await process.print(result.stdout);
  if (result.stderr) await process.printError(result.stderr.trimEnd());
  if (login?.hasEnded) await process.printError(`logout\nConnection to ${host} closed.`);
  return result.exitCode;
}

function readArguments(process: LinuxProcess): { host: string; command: string; continues: boolean } {
  // Options can be before the host, or after it.
  const before = parseFlags('ssh', process.argv.slice(1));
  const [host = '', ...rest] = before.operands;
  const after = parseFlags('ssh', rest);
  noteUnsimulatedFlags(process);
  noteUnsimulatedFlags(process, 'ssh', rest);
  const user = /^(.*)@/.exec(host)?.[1] ?? after.flags.get('l') ?? before.flags.get('l') ?? 'root';
  if (user !== 'root') process.notSimulated(`ssh as the user ${user}`, 'It logs in as root here.');
  const continues = before.flags.has('S') || after.flags.has('S');
  return { host: host.replace(/^.*@/, ''), command: after.operands.join(' '), continues };
}

const promptOf = (host: string, { cwd }: Login): string =>
  `root@${host}:${`${cwd}/`.startsWith(`${ROOT_HOME}/`) ? `~${cwd.slice(ROOT_HOME.length)}` : cwd}#`;
