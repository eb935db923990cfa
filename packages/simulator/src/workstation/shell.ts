/**
 * Runs a command line that needs a shell, such as `kubectl get pods | grep web`. It runs on the workstation:
 * a simulated machine outside the cluster, which has kubectl and many of the containers' programs.
 */

import { toYaml } from '../api/encoding/yaml.ts';
import { configObject } from '../kubectl/clientcmd/config-object.ts';
import { verbNames } from '../kubectl/command-line/verbs.ts';
import { WAIT_LIMIT_MICROS } from '../kubectl/errors/wait-limit.ts';
import { buildDefaultConfig } from '../kubectl/load-kubeconfig.ts';
import type { KubectlEnvironment, Session } from '../kubectl/session.ts';
import { startPacing } from '../kubectl/terminal/pacing.ts';
import { withScreen } from '../kubectl/terminal/screen.ts';
import type { CommandResult } from '../kubectl/terminal/terminal.ts';
import { MountNamespace } from '../linux/mounts.ts';
import { LinuxProcess, PidNamespace, ProcessGroup } from '../linux/process.ts';
import { SIGINT } from '../linux/signals.ts';
import { StringOutput, TextInput } from '../linux/streams.ts';
import { notesOf, notSimulated } from '../sim/notes.ts';
import { type PerSimulation, perSimulation } from '../sim/per-simulation.ts';
import { execute, isUnsimulated } from '../userland/execute.ts';
import { Shell } from '../userland/shell/shell.ts';
import { column } from './column.ts';
import { diff } from './diff.ts';
import { createWorkstationRoot, HOME, readUserFiles, WORK } from './home.ts';
import { jq } from './jq.ts';
import { runKubectl } from './kubectl-process.ts';
import { minikube } from './minikube.ts';
import { workstationNetwork } from './network.ts';
import { describeMissingProgram, programs } from './programs.ts';
import { ssh } from './ssh.ts';
import { vi } from './vi.ts';

interface LastLine {
  readonly exitCode: number;
  /** The id of the latest `command.finished` trace event when the shell line ended. */
  readonly commandId: number | undefined;
}

/**
 * Whether this is a kubectl command without the word `kubectl`, such as `get pods`. For ambiguous names such
 * as `cp`, the arguments decide.
 */
function isKubectlVerb([name = '', ...args]: readonly string[]): boolean {
  if (name === 'cp') return args.some((word) => word.includes(':'));
  if (name === 'wait') return args.some((word) => word.startsWith('-'));
  if (name === 'set') return !/^[-+]([euxo]+|-)\W*$/.test(args[0] ?? '');
  if (name === 'diff') return args.some((word) => /^(-[fk]|--)/.test(word));
  return name.startsWith('-') || verbNames.includes(name);
}

/** Matches commands that run until they're interrupted, so their output has to be streamed. */
const RUNS_UNTIL_STOPPED =
  /^(watch|ping) |^(curl|wget) .*(\/watch\/|[?&](watch|follow)=)|^(journalctl|tail|crictl logs)( .*)? (-[a-z]*f[a-z]*|--follow)( |$)/;

const ON_THE_INTERNET = /^https?:\/\/([\w-]+\.)+(com|dev|io|net|org|sh)(\/|$)/;

async function refuseDownload(process: LinuxProcess): Promise<number> {
  const url = process.argv.find((word) => ON_THE_INTERNET.test(word)) ?? '';
  const name = /\/\/.+\/([\w.-]+)$/.exec(url)?.[1] ?? 'FILE';
  await process.printError(
    `curl: (6) This page can't reach the internet. Open ${url} in another tab, type vi ${name} here, and paste the text.`,
  );
  return 6;
}

export async function runInShell(line: string, environment: KubectlEnvironment): Promise<CommandResult> {
  const { sim, files: inputFiles, env = {}, stdin = '', terminal, interruptAfter, ...others } = environment;
  const { kubeconfig } = environment;
  const files: Record<string, string> = {
    // The simulated kubectl has its kubeconfig built in. Create the file for lines like `cat ~/.kube/config`.
    ...(kubeconfig.context &&
      line.includes('.kube') && { [kubeconfig.path]: toYaml(configObject(buildDefaultConfig(kubeconfig))) }),
    ...inputFiles,
  };
  const root = createWorkstationRoot(programs, files);
  const namesBefore = Object.keys(readUserFiles(root));
  const noteRemovedKubeconfig = (current: Readonly<Record<string, string>>): void => {
    // The file doesn't matter while KUBECONFIG names other files.
    if (env.KUBECONFIG && !env.KUBECONFIG.includes('.kube/config')) return;
    if (kubeconfig.context && kubeconfig.path in files && !(kubeconfig.path in current))
      notesOf(sim).add(
        notSimulated(
          `removing ${kubeconfig.path}`,
          'The original file comes back. To try kubectl without a kubeconfig, put KUBECONFIG=none before the command.',
        ),
      );
  };
  const output = new StringOutput();
  const turns: Session['turns'] = [];
  const errors = {
    text: '',
    write(text: string): void {
      this.text += text;
      turns.push([output.text.length, this.text.length]);
    },
  };
  let login: CommandResult['login'];
  const kubectl = (process: LinuxProcess, args: readonly string[]): Promise<number> => {
    const isTyped = terminal !== undefined && environment.stdin === undefined && process.input === keyboard;
    const inner = {
      sim,
      ...others,
      files: readUserFiles(root),
      env: Object.fromEntries(process.environment),
    };
    noteRemovedKubeconfig(inner.files);
    const editing = { ...inner, shell: (script: string) => runInShell(script, inner) };
    const isOnScreen = (stream: unknown): boolean => stream === output || stream === errors;
    const redirections = {
      splitsOutput: process.output !== process.errors && ![process.output, process.errors].every(isOnScreen),
      ...(!isOnScreen(process.output) && { echo: (text: string) => errors.write(text) }),
    };
    return runKubectl(process, args, { ...editing, ...redirections }, root, isTyped, terminal, () => {
      paced.streams = true;
    });
  };
  /**
   * Runs kubectl, jq or column, which work on both the workstation and the nodes. Returns undefined for other
   * programs.
   */
  const executeAnywhere = (process: LinuxProcess): Promise<number> | undefined => {
    paced.streams ||= RUNS_UNTIL_STOPPED.test(process.argv.join(' '));
    if (process.name === 'column') return column(process);
    if (process.name === 'jq') return jq(process);
    return ['kubectl', 'k'].includes(process.name) ? kubectl(process, process.argv.slice(1)) : undefined;
  };
  const executeOnNode = (process: LinuxProcess): Promise<number> | undefined => {
    if (process.name === 'diff') return diff(process, 'normal');
    return /^(vim?|nano)$/.test(process.name) ? vi(process, environment) : executeAnywhere(process);
  };
  // Don't give the shell PID 1, which would ignore Ctrl-C's SIGINT.
  const pids = new PidNamespace<LinuxProcess>();
  pids.skip(1);
  const group = new ProcessGroup({
    sim,
    files: new MountNamespace(sim, root, false),
    network: workstationNetwork(sim, (text) => errors.write(text)),
    // The workstation's programs are modeled on busybox.
    image: { repository: 'library/busybox', tag: 'latest' },
    // Scripts name interpreters such as /usr/bin/env, and all programs are in /bin here.
    mayHave: (path) => programs.some((name) => path === `/usr/bin/${name}`),
    uts: { hostname: 'workstation' },
    execute: (process) => {
      const { name, argv } = process;
      const anywhere = executeAnywhere(process);
      if (anywhere) return anywhere;
      if (isKubectlVerb(argv)) return kubectl(process, argv);
      if (name === 'curl' && argv.some((word) => ON_THE_INTERNET.test(word))) return refuseDownload(process);
      if (name === 'ssh') return ssh(process, { execute: executeOnNode, onLogin: (next) => (login = next) });
      if (name === 'minikube') return minikube(process, (args) => kubectl(process, args));
      if (name === 'diff') return diff(process, 'unified');
      return isUnsimulated(process) ? process.fail(describeMissingProgram(name), 127) : execute(process);
    },
    pids,
  });
  const isElement = ([name]: readonly [string, string]): boolean => name.includes('[');
  const exported = Object.entries(env).filter((entry) => !isElement(entry));
  const environmentVariables = new Map([['HOME', HOME], ['PATH', '/bin'], ...exported]);
  const shell = new LinuxProcess(group, {
    argv: ['sh'],
    environment: environmentVariables,
    cwd: WORK,
    user: { uid: 1000, gid: 1000, groups: [], capabilities: ['CAP_DAC_OVERRIDE', 'CAP_FOWNER'] },
    input: new TextInput(stdin),
    output,
    errors,
  });
  // Remember the original input, because a redirection temporarily replaces `shell.input`.
  const keyboard: LinuxProcess['input'] = shell.input;
  const stop = (): void => shell.signal(SIGINT);
  const paced = {
    environment,
    streams: false,
    get stdout() {
      return output.text;
    },
    get stderr() {
      return errors.text;
    },
    interrupt: stop,
  };
  let timedOut = false;
  const cancelTimer =
    terminal || interruptAfter !== undefined
      ? startPacing(paced, sim.now)
      : sim.after(WAIT_LIMIT_MICROS, () => {
          timedOut = true;
          stop();
        });
  const runner = new Shell(shell, 'sh');
  for (const [name, value] of Object.entries(env).filter(isElement)) if (value) runner.set(name, value);
  // Initialize `$?` from the previous shell line, or from a later kubectl command that ran without a shell.
  const lastCommand = () => environment.trace.events.findLast((event) => event.kind === 'command.finished');
  const [command, before] = [lastCommand(), history(sim).last];
  runner.status = (before?.commandId === command?.id ? before?.exitCode : command?.data.exitCode) ?? 0;
  const exitCode = await shell.run(async () => {
    const status = await runner.runScript(`${isKubectlVerb(line.split(/\s/)) ? 'kubectl ' : ''}${line}\n`);
    // Give background jobs a second to start, as they would while a person types the next line.
    if (runner.jobs.some((job) => job.status === undefined)) await shell.sleep('1s');
    return status;
  });
  cancelTimer();
  history(sim).last = { exitCode, commandId: lastCommand()?.id };
  const after = readUserFiles(root);
  noteRemovedKubeconfig(after);
  const written = Object.entries(after).filter(([name, text]) => files[name] !== text);
  const removed = namesBefore.filter((name) => !Object.hasOwn(after, name));
  // Report variables that were unset as empty, which kubectl treats the same way.
  for (const name of Object.keys(env)) if (runner.get(name) === undefined) environmentVariables.set(name, '');
  const set = [...environmentVariables, ...runner.variables].filter(
    ([name, value]) => value !== env[name] && !['HOME', 'PATH'].includes(name),
  );
  const result = {
    stdout: output.text,
    stderr:
      errors.text + (timedOut ? 'The line was still running after 10 minutes, so it was stopped.\n' : ''),
    exitCode,
    ...(written.length > 0 && { files: Object.fromEntries(written) }),
    ...(removed.length > 0 && { removed }),
    ...(set.length > 0 && { env: Object.fromEntries(set) }),
    ...(login && { login }),
  };
  return terminal ? withScreen(result, turns) : result;
}

const history: PerSimulation<{ last?: LastLine }> = perSimulation(() => ({}));
