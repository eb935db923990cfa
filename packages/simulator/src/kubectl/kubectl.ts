/**
 * kubectl as a function that takes a command line and returns stdout, stderr and an exit code.
 * kubectl reaches the cluster only through the API server. A command goes through three stages:
 *
 * 1. kubectl splits the line into words (shell-words.ts), finds the verb, such as `get` (invocation.ts), and
 *    parses the flags (flags.ts). A line with shell syntax, such as a pipe, goes to workstation/shell.ts.
 * 2. The verb (run.ts, or one from verbs.ts) reads the kubeconfig when it needs a namespace or the server (session.ts).
 *    The verb works out which objects to act on (resources.ts), and sends requests over one connection (rest/).
 * 3. kubectl prints the responses (printers/), or the error (error-messages.ts).
 */
import { type Micros, millis } from '../sim/time.ts';
import { clientConfig } from './clientcmd/client-config.ts';
import { parseInvocation } from './command-line/invocation.ts';
import { splitShellWords } from './command-line/shell-words.ts';
import { RestClient } from './rest/rest-client.ts';
import { type KubectlEnvironment, Session } from './session.ts';
import type { CommandResult } from './terminal/terminal.ts';

export type { CommandResult } from './terminal/terminal.ts';

/** How long kubectl takes to start and to exit. Source: the medians in recordings/story/timings.json. */
const START_MICROS = millis(66);
const EXIT_MICROS = millis(22);

/**
 * Runs one command line, with or without the leading `kubectl`. Call it from a simulated process. A failed command
 * returns an exit code and stderr. Only bugs in the engine throw.
 */
export async function kubectl(line: string, environment: KubectlEnvironment): Promise<CommandResult> {
  const result = await runLine(line, environment);
  if (!environment.notesHiddenErrors || !/[^\0-~]/.test(line)) return result;
  const { withPastedNote } = await environment.sim.load(() => import('./terminal/command-notes.ts'));
  return withPastedNote(result, line);
}

async function runLine(line: string, environment: KubectlEnvironment): Promise<CommandResult> {
  const emit = environment.trace.emitter('kubectl');
  const trimmed = line.trim();
  const whole = /^kubectl(\s|$)/.test(trimmed) ? trimmed : `kubectl ${trimmed}`.trim();
  const words = splitShellWords(whole);
  if (!words || /^(\w+=|k )/.test(trimmed)) return environment.shell(trimmed);
  const startedAt = environment.sim.now;
  emit('command.started', { line: whole });
  await environment.sim.sleep(START_MICROS);
  const result = await execute(words.slice(1), environment, emit, startedAt);
  await environment.sim.sleep(EXIT_MICROS);
  emit('command.finished', { line: whole, ...result });
  return result;
}

async function execute(
  words: readonly string[],
  environment: KubectlEnvironment,
  emit: Session['emit'],
  startedAt: Micros,
): Promise<CommandResult> {
  const { sim } = environment;
  let session: Session | undefined;
  let failure: Omit<CommandResult, 'stdout'> | undefined;
  let stopPacing: (() => void) | undefined;
  try {
    const invocation = await parseInvocation(words, environment, sim);
    session = new Session(environment, invocation, emit, (newSession) => new RestClient(newSession));
    session.clientConfig = await clientConfig(session);
    if (environment.terminal || environment.interruptAfter !== undefined) {
      const { startPacing } = await sim.load(() => import('./terminal/pacing.ts'));
      stopPacing = startPacing(session, startedAt);
    }
    await invocation.body(session);
  } catch (error) {
    failure = (await sim.load(() => import('./errors/error-messages.ts'))).failureOf(error);
  } finally {
    stopPacing?.();
  }
  // Return the command's output and the files that it wrote, even if the command failed.
  const { stdout = '', stderr = '', files, turns = [] } = session ?? {};
  const { stderr: why = '', exitCode = 0 } = failure ?? {};
  const result = { stdout, stderr: stderr + why, exitCode, ...(files && { files }) };
  if (!environment.terminal || !stderr) return result;
  return (await sim.load(() => import('./terminal/screen.ts'))).withScreen(result, turns);
}
