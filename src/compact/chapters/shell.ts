/** The commands that a chapter's prompt takes. */

import type { Pod } from '../cluster/objects.ts';
import type { Typed } from '../driver/terminal.ts';
import type { Columns } from '../tables.ts';
import type { CompactCluster } from './cluster.ts';
import { CommandError, kubectlRun } from './run-command.ts';
import { crash, curl, stopOrStart } from './shortcuts.ts';

const HELP = `kubectl run NAME --image IMAGE
  [--labels team=data]
kubectl get, describe, label, delete
  work for Pods and Nodes.
These are our own shortcuts:
  curl POD asks a Pod for its web page.
  crash POD ends a Pod's process.
  stop scheduler, start scheduler
  stop kubelet node-1, start kubelet node-1
    Leave out the node for all three.
  clear folds the log.
The images are nginx, redis and miner.
You can write k for kubectl.`;

const POD_COLUMNS: Columns = {
  Status: ({ status }) => status?.reason ?? status?.phase,
  Restarts: (pod) => (pod as Pod).status?.restarts ?? 0,
  Node: ({ spec }) => spec?.nodeName || '<none>',
};
const WIDE_POD_COLUMNS: Columns = {
  ...POD_COLUMNS,
  IP: (pod) => (pod as Pod).status?.podIP ?? '<none>',
};
/** With one of these, the real `kubectl run` stores nothing. */
const ONLY_PRINTS = /^(-h|--help|--dry-run(=client|=server)?)$/;

export async function shell(typed: Typed, cluster: CompactCluster): Promise<void> {
  try {
    const words = splitWords(typed.line);
    if (words.some((word) => /^(&&|\|\|)$|;$/.test(word)))
      throw new CommandError('Type one command at a time.');
    const [program, ...rest] = words;
    if (program === 'help') typed.printed.push(HELP);
    else if (program === 'curl') typed.printed.push(curl(rest, cluster));
    else if (program === 'crash') crash(rest, cluster);
    else if (program === 'stop' || program === 'start') await stopOrStart(program, rest, cluster);
    else if (program !== 'clear') await kubectl(typed, cluster);
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    typed.printed.push(error.message);
    typed.failed = true;
  }
}

async function kubectl(typed: Typed, cluster: CompactCluster): Promise<void> {
  const line = typed.line.replace(/^(kubectl|k)(\s+|$)/, '');
  const words = splitWords(line);
  // Skip flags and their values, as in `-n default run`.
  const verbAt = words.findIndex(
    (word, at) => !word.startsWith('-') && !/^(-\w|--[\w-]+)$/.test(words[at - 1] ?? ''),
  );
  const verb = words[verbAt];
  if (verb === 'run' && !words.some((word) => ONLY_PRINTS.test(word)))
    return kubectlRun(
      words.filter((_, at) => at !== verbAt),
      typed,
      cluster,
    );
  if (verb === 'edit')
    throw new CommandError("There's no editor at this prompt. Use kubectl label or patch.");

  const isWide = /(-o|--output)[\s=]*wide\b/.test(line);
  cluster.columns['Pod'] = isWide ? WIDE_POD_COLUMNS : POD_COLUMNS;
  await cluster.terminal.run(typed, `kubectl ${line}`);
  const output = typed.printed.pop() ?? '';
  if (line === typed.line && output.includes('unknown command'))
    throw new CommandError("There's no such command here. Type help.");
  // With narrower gaps, the table of Pods fits on a phone.
  const isPodTable = /^NAME +STATUS +RESTARTS +NODE\n/.test(output);
  typed.printed.push(isPodTable ? output.replace(/ {3}(?=\S)/g, '  ') : output);
}

/** Splits a line at spaces outside quotes, up to a comment. */
const splitWords = (line: string): string[] =>
  (line.match(/#.*|(?:"[^"]*"|'[^']*'|\S)+/g) ?? [])
    .filter((word) => !word.startsWith('#'))
    .map((word) => word.replace(/(["'])(.*?)\1/g, '$2'));
