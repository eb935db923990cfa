/**
 * Runs the tools that only exist on a node, such as crictl. Prints an error for tools that aren't simulated.
 */
import { Errno } from '../../linux/errno.ts';
import type { LinuxProcess } from '../../linux/process.ts';
import { execute, isUnsimulated } from '../../userland/execute.ts';
import { UsageError } from '../../userland/options.ts';
import { describeUnsimulated } from '../../userland/unsimulated.ts';
import type { Node } from '../tasks/task.ts';
import { crictl } from './crictl.ts';
import { iptablesSave } from './iptables-save.ts';
import { journalctl } from './journalctl.ts';
import { service, systemctl } from './systemctl.ts';

type Tool = (node: Node, process: LinuxProcess, args: readonly string[]) => Promise<number>;

const tools: ReadonlyMap<string, Tool> = new Map(
  Object.entries({
    crictl,
    iptables: iptablesSave,
    'iptables-save': iptablesSave,
    journalctl,
    service,
    systemctl,
  }),
);

const isStartingContainer = ({ tasks }: Node): boolean =>
  [...tasks.values()].some(({ state }) => state === 'CONTAINER_CREATED');

export async function executeOnNode(node: Node, process: LinuxProcess): Promise<number> {
  const tool = tools.get(process.command);
  if (['ps', 'pgrep'].includes(process.command) && isStartingContainer(node))
    process.notSimulated(
      "runc's own processes",
      'While a container starts, a real node also lists runc init.',
    );
  if (!tool && !isUnsimulated(process)) return execute(process);
  if (!tool)
    return process.fail(
      `${describeUnsimulated(process.name)} A real node may have it. Here you can use systemctl, journalctl, crictl, ps, ss and everyday commands.`,
      127,
    );
  try {
    return await tool(node, process, process.argv.slice(1));
  } catch (error) {
    if (!(error instanceof UsageError || error instanceof Errno)) throw error;
    return process.fail(error.message);
  }
}
