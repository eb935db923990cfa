/** What the page keeps of commands that were typed at a prompt. */
import type { Cluster, PromptAnswer } from '#engine';
import type { TypedCommand } from '../../src/runtime/replay/typed-commands.ts';

/** Types lines at a cluster's prompt: for kubectl, or `sleep 5s`. */
export async function typeAt(cluster: Cluster, lines: readonly string[]): Promise<TypedCommand[]> {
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
