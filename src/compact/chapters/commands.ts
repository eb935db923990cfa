/** The commands that a chapter's prompt takes. */

import type { Pod } from '../cluster/objects.ts';
import type { Typed } from '../driver/entries.ts';
import { CommandError, runLine } from '../driver/shell.ts';
import type { Columns } from '../tables.ts';
import type { CompactCluster } from './cluster.ts';
import { readCommandLine } from './command-line.ts';
import { kubectlRun } from './run-command.ts';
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

export const runChapterLine = (typed: Typed, cluster: CompactCluster): Promise<void> =>
  runLine(typed, {
    check(words) {
      if (words.some((word) => /^(&&|\|\|)$|;$/.test(word)))
        throw new CommandError('Type one command at a time.');
    },
    shortcuts: [
      [/^help(\s|$)/, () => HELP],
      [/^clear(\s|$)/, () => {}],
      [/^curl(\s|$)/, (words) => curl(words, cluster)],
      [/^crash(\s|$)/, (words) => crash(words, cluster)],
      [/^stop(\s|$)/, (words) => stopOrStart('stop', words, cluster)],
      [/^start(\s|$)/, (words) => stopOrStart('start', words, cluster)],
    ],
    kubectl: (line) => kubectl(line, typed, cluster),
  });

async function kubectl(line: string, typed: Typed, cluster: CompactCluster): Promise<void> {
  const { verb, words, callsRun } = readCommandLine(line);
  if (callsRun) return kubectlRun(words, typed, cluster);
  if (verb === 'edit')
    throw new CommandError("There's no editor at this prompt. Use kubectl label or patch.");

  const isWide = /(-o|--output)[\s=]*wide\b/.test(line);
  cluster.columns['Pod'] = isWide ? WIDE_POD_COLUMNS : POD_COLUMNS;
  await cluster.terminal.run(typed, `kubectl ${line}`);
  // Our status has no `hostIP` or `podIPs`, so leave out the gaps that `describe` prints for them.
  const output = (typed.printed.pop() ?? '')
    .replace(/^(Node: +\S+)\/$/gm, '$1')
    .replace(/^IPs: +<none>\n?/gm, '');
  // With narrower gaps, the table of Pods fits on a phone.
  const isPodTable = /^NAME +STATUS +RESTARTS +NODE\n/.test(output);
  typed.printed.push(isPodTable ? output.replace(/ {3}(?=\S)/g, '  ') : output);
}
