/** Runs a command line on a node, as root. It sees the node's files, network and cgroups, and the containers' processes. */

import { superuser } from '../../linux/credentials.ts';
import { errnoOf } from '../../linux/errno.ts';
import { procOf } from '../../linux/proc.ts';
import { LinuxProcess } from '../../linux/process.ts';
import { asRemoteUser } from '../../linux/remote-changes.ts';
import { SIGINT } from '../../linux/signals.ts';
import { type Login, newLogin, type SshClient } from '../../linux/ssh-client.ts';
import { StringOutput } from '../../linux/streams.ts';
import { formatDuration, seconds } from '../../sim/time.ts';
import { Shell } from '../../userland/shell/shell.ts';
import { Leave } from '../../userland/shell/state.ts';
import { logFileOf, logPathOf } from '../tasks/container-log.ts';
import { runPrograms, startAllProcesses } from '../tasks/container-processes.ts';
import { identityOf, type Node } from '../tasks/task.ts';
import { kernelOf } from './kernel.ts';
import { createHostGroup } from './node-processes.ts';
import { executeOnNode } from './node-tools.ts';
import { shellNetwork } from './shell-network.ts';
import { tracedNetwork } from './traced-network.ts';

/** The time limit for a command. Without it, `ping` would run forever when there's no one to press Ctrl-C. */
const COMMAND_MICROS_MAX = seconds(300);

/**
 * Runs a command line on a node. If there's a `client`, the output is streamed to it instead of being
 * returned.
 */
export async function runOnNode(
  node: Node,
  line: string,
  client?: SshClient,
): Promise<{ stdout: string; stderr: string; exitCode: number }> {
  const { sim } = node;
  startAllProcesses(node);
  await sim.settled();
  const logged = [...node.tasks.values()].filter((task) => logFileOf(node, task));
  const host = createHostGroup(node, runPrograms);
  const { files } = host;
  const group = host.with({
    network: tracedNetwork(node, shellNetwork(node, host.network)),
    execute: (process) => client?.execute(process) ?? executeOnNode(node, process),
  });
  // Ignore mount errors, so that the shell still works if a reader has replaced these directories.
  errnoOf(() => files.mount('/proc', procOf(group), false, 'proc'));
  errnoOf(() => files.mount('/sys/fs/cgroup', files.find('/sys/fs/cgroup').node, false, 'cgroup2'));
  const [output, errors] = [new StringOutput(), new StringOutput()];
  const { cwd, environment } = client?.login ?? newLogin();
  const streams = client
    ? { input: client.input, output: client.output, errors: client.errors }
    : { output, errors };
  const shell = new LinuxProcess(
    group,
    {
      argv: ['bash'],
      environment: new Map(environment),
      cwd,
      user: asRemoteUser(sim, superuser),
      ...streams,
    },
    kernelOf(node).daemons.get('init'),
  );
  client?.onInterrupt(() => shell.signal(SIGINT));
  const cancel = sim.after(COMMAND_MICROS_MAX, () => {
    errors.write(`The command was stopped because it ran for ${formatDuration(COMMAND_MICROS_MAX)}.\n`);
    group.killAll();
  });
  group.main = undefined;
  const runner = new Shell(shell, 'bash');
  const exitCode = await shell.run(() =>
    client?.login ? continueLogin(runner, line, client.login) : runner.runScript(line),
  );
  cancel();
  group.killAll();
  for (const task of logged)
    if (!logFileOf(node, task)) node.emit('log.removed', { ...identityOf(task), path: logPathOf(task) });
  return { stdout: output.text, stderr: errors.text, exitCode };
}

/** Runs one line of an interactive ssh session, and saves the shell's state for the next line. */
async function continueLogin(runner: Shell, line: string, login: Login): Promise<number> {
  for (const [name, value] of login.variables) runner.set(name, value);
  runner.status = login.status;
  try {
    login.status = await runner.evaluate(line);
  } catch (error) {
    if (!(error instanceof Leave)) throw error;
    // `exit` leaves the innermost shell. An error only aborts the current line.
    if (error.what === 'shell') login.hasEnded = login.innerShells-- === 0;
    login.status = error.status;
  } finally {
    login.cwd = runner.process.cwd;
    login.environment = runner.process.environment;
    login.variables = runner.variables;
  }
  return login.status;
}
