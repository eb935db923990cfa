/** A test helper that runs terminal commands, and records them as the page does. */
import type { Cluster, PromptAnswer } from '#engine';
import type { TypedCommand } from '../../src/runtime/replay/typed-commands.ts';

/**
 * Runs lines in a cluster's terminal. A line is either kubectl's arguments or a sleep, such as `sleep 5s`.
 */
export async function typeCommands(cluster: Cluster, lines: readonly string[]): Promise<TypedCommand[]> {
  const typed: TypedCommand[] = [];
  for (const text of lines) {
    const [, span] = /^sleep (.+)$/.exec(text) ?? [];
    const [kind, line] = span === undefined ? (['kubectl', text] as const) : (['sleep', span] as const);
    const answer = await cluster.prompt(
      kind === 'sleep' ? { kind, span: line } : { kind, line },
      async () => 'go on',
    );
    const { startedAt, endedAt, exitCode } = answer as PromptAnswer;
    typed.push({ kind, line, startedAt, endedAt, exitCode });
  }
  return typed;
}
