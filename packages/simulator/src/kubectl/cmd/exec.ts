/** `kubectl exec` and `attach`. Source: k8s.io/kubectl/pkg/cmd/exec/exec.go, pkg/cmd/attach/attach.go. */

import type { ProcessStream } from '../../api/client/pod-streams.ts';
import type { Pod } from '../../api/generated/core-v1.ts';
import { allContainers } from '../../api/pod-references.ts';
import { isTerminal } from '../../api/pod-state.ts';
import type { FlagSpecs } from '../command-line/flags.ts';
import { CommandError, ExitError, usageError } from '../errors/errors.ts';
import { withErrorPrefix } from '../errors/printed-error.ts';
import { fetchTargetObject, findPodsFor, pickContainer } from '../resource/pod-targets.ts';
import { upgrade } from '../rest/upgrade.ts';
import type { Session } from '../session.ts';
import { pollTerminal } from '../terminal/pacing.ts';
import { showStream } from '../terminal/streaming.ts';
import { podPath } from './pods.ts';

const commonFlags: FlagSpecs = {
  container: { kind: 'string', short: 'c' },
  'pod-running-timeout': { kind: 'duration', initial: '1m0s' },
  quiet: { kind: 'bool', short: 'q' },
  stdin: { kind: 'bool', short: 'i' },
  tty: { kind: 'bool', short: 't' },
};

export const execFlags: FlagSpecs = { ...commonFlags, filename: { kind: 'strings', short: 'f' } };
export const attachFlags: FlagSpecs = {
  ...commonFlags,
  'detach-keys': { kind: 'string', initial: 'ctrl-p,ctrl-q', isIgnored: true },
};

export async function exec(session: Session): Promise<void> {
  const { flags, command } = session;
  const hasDash = flags.dash !== undefined;
  const before = session.flags.beforeDash;
  if (!hasDash && flags.args.length > 1)
    throw usageError(
      command,
      'exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead',
    );
  const [name] = before > 0 ? flags.args : [];
  if (name === undefined && !flags.changed('filename'))
    throw new CommandError('pod, type/name or --filename must be specified');
  const program = hasDash ? flags.args.slice(before) : [];
  if (program.length === 0) throw new CommandError('you must specify at least one command for the container');
  const [pod] = await findPodsFor(session, await fetchTargetObject(session, name));
  throwIfPodEnded(pod, 'exec into');
  const container = pickContainer(session, pod, flags.get('container'));
  if (lacksTerminal(session)) session.stderr += NO_TTY;
  await follow(session, await connect(session, pod, 'exec', container, program));
}

export async function attach(session: Session): Promise<void> {
  const { flags } = session;
  const { args } = flags;
  if (args.length === 0) throw new CommandError('at least 1 argument is required for attach');
  if (args.length > 2)
    throw new CommandError(
      `expected POD, TYPE/NAME, or TYPE NAME, (at most 2 arguments) saw ${args.length}: [${args.join(' ')}]`,
    );
  const [pod] = await findPodsFor(session, await fetchTargetObject(session, args.join('/')));
  throwIfPodEnded(pod, 'attach');
  const chosen = async () => pickContainer(session, pod, flags.get('container'));
  await attachTo(session, pod, await withErrorPrefix('cannot attach to the container: ', chosen()));
}

export function throwIfPodEnded(pod: Pod, action: 'exec into' | 'attach'): void {
  if (!isTerminal(pod)) return;
  const { phase } = pod.status;
  throw new CommandError(`cannot ${action} a container in a completed pod; current phase is ${phase}`);
}

const hasTerminal = ({ environment }: Session): boolean =>
  environment.terminal !== undefined && environment.stdin === undefined;

const lacksTerminal = (session: Session): boolean =>
  ['tty', 'stdin'].every((name) => session.flags.on(name)) &&
  !hasTerminal(session) &&
  !session.flags.on('quiet');

/** Whether the program's stdin comes from a person who types at the terminal. */
const isInteractive = (session: Session): boolean =>
  session.flags.on('stdin') && hasTerminal(session) && session.environment.terminal?.types === true;

/**
 * Picks the stream for errors. Interactive sessions use stdout to keep the lines in order, unless the shell
 * redirects stdout and stderr separately.
 */
const errorOutput = (session: Session): 'stdout' | 'stderr' =>
  isInteractive(session) && !session.environment.splitsOutput ? 'stdout' : 'stderr';

const NO_TTY = 'Unable to use a TTY - input is not a terminal or the right kind of file\n';

/** Shows the output of the container's program until it ends, and forwards any typed input to it. */
async function follow(session: Session, stream: ProcessStream): Promise<void> {
  if (isInteractive(session)) forwardTypedInput(session, stream);
  await showStream(session, stream, (text, to) => {
    session[to === 'stderr' ? errorOutput(session) : to] += text;
  });
  if (stream.error !== undefined) throw new CommandError(stream.error);
  // 130 is the exit code for Ctrl-C: 128 + SIGINT.
  if (session.interrupted) throw new ExitError(130);
  passOnExitCode(session, stream.exitCode);
}

/** Prompts for a line whenever the program reads from stdin, echoes it, and sends it to the program. */
function forwardTypedInput(session: Session, stream: ProcessStream): void {
  const { sim, echo } = session.environment;
  sim.spawn('stdin', async () => {
    while (await stream.reads.receive()) {
      // Let the program's pending output arrive before prompting.
      await sim.settled();
      if (session.interrupted) return;
      session.streams = true;
      const answer = await pollTerminal(session, true);
      if (typeof answer !== 'object' || !('typed' in answer)) return session.interrupt();
      const line = answer.typed.replace('\x04', '');
      // With -t, the container's terminal echoes the line, so the line is part of the output.
      if (echo && !session.flags.on('tty')) echo(line);
      else session.stdout += line;
      stream.write(answer.typed);
    }
  });
}

/** Attaches to a container's main process, and shows its output until it exits. */
export async function attachTo(session: Session, pod: Pod, container: string): Promise<void> {
  const hasTty = allContainers(pod.spec).some(({ name, tty }) => name === container && tty);
  if (session.flags.on('tty') && !hasTty && !session.flags.on('quiet'))
    session.stderr += `error: Unable to use a TTY - container ${container} did not allocate one\n`;
  else if (lacksTerminal(session)) session.stderr += NO_TTY;
  if (!session.flags.on('quiet')) session[errorOutput(session)] += ATTACH_NOTICE;
  const stream = await connect(session, pod, 'attach', container, []);
  session.streams = true;
  await follow(session, stream);
}

export const ATTACH_NOTICE =
  "All commands and output from this session will be recorded in container logs, including credentials and sensitive information passed through the command prompt.\nIf you don't see a command prompt, try pressing enter.\n";

/** If the program in the container failed, kubectl exits with the same code. */
export function passOnExitCode(session: Session, exitCode: number | undefined): void {
  if (!exitCode) return;
  session.stderr += `command terminated with exit code ${exitCode}\n`;
  throw new ExitError(exitCode);
}

async function connect(
  session: Session,
  pod: Pod,
  action: 'exec' | 'attach',
  container: string,
  program: readonly string[],
): Promise<ProcessStream> {
  const { flags, environment } = session;
  const reads = flags.on('stdin');
  // A TTY merges stderr into stdout, so the request then has no stderr stream.
  const tty = reads && flags.on('tty') && hasTerminal(session);
  const request = {
    path: `${podPath(pod)}/${action}`,
    query: {
      ...(program[0] !== undefined && { command: program[0] }),
      container,
      ...(reads && { stdin: 'true' }),
      ...(!tty && { stderr: 'true' }),
      stdout: 'true',
      ...(tty && { tty: 'true' }),
    },
    ...(program.length > 1 && { repeatedQuery: { command: program } }),
  } as const;
  const stream = await upgrade<ProcessStream>(session, request);
  if (!reads || isInteractive(session)) return stream;
  // Send any piped input, and then EOF.
  if (environment.stdin !== undefined) stream.write(environment.stdin);
  stream.endInput();
  return stream;
}
