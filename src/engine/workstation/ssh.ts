/** `ssh node-1 COMMAND` runs one command line on a node. */
import type { LinuxProcess } from '../linux/process.ts';
import { clusterNetworkOf } from './network.ts';

export async function ssh(process: LinuxProcess): Promise<number> {
  const [, host = '', ...words] = process.argv;
  if (words.length === 0 || host.startsWith('-')) {
    await process.complain('On this page, ssh takes a node and a command: ssh node-1 crictl ps');
    return 255;
  }
  const node = host.replace(/^.*@/, '');
  const result = await (await clusterNetworkOf(process.sim)).ssh(node, words.join(' '));
  if (!result) {
    await process.complain(`ssh: Could not resolve hostname ${node}: Name or service not known`);
    return 255;
  }
  await process.print(result.stdout);
  if (result.stderr) await process.complain(result.stderr.trimEnd());
  return result.exitCode;
}
