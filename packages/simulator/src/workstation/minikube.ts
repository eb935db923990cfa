/** A minimal `minikube` for a cluster that's already running: start, status, ip, service and node. */
import { ConnectionError } from '../linux/network.ts';
import type { LinuxProcess } from '../linux/process.ts';
import { noteUnsimulatedFlags, parseFlags } from '../userland/simulated-flags.ts';
import { clusterNetworkOf } from './network.ts';

/** Runs a minikube command. The `kubectl` callback runs kubectl in the same process. */
export async function minikube(
  process: LinuxProcess,
  kubectl: (args: readonly string[]) => Promise<number>,
): Promise<number> {
  noteUnsimulatedFlags(process);
  const { flags, operands } = parseFlags('minikube', process.argv.slice(1));
  const [command = '', ...args] = operands;
  if (command === 'start' || command === 'status') {
    await process.print("This page's cluster is running. You don't need to start it.\n");
    return 0;
  }
  const [service] = args;
  const isForNode = command === 'node' && (args[0] === 'stop' || args[0] === 'start');
  if (!isForNode && command !== 'ip' && (command !== 'service' || service === undefined)) {
    await process.printError(
      "This page doesn't have minikube, but you can use minikube ip, minikube service NAME --url, and minikube node stop or start.",
    );
    return 1;
  }
  try {
    if (isForNode) return await setPower(process, args[1] ?? '', args[0] === 'start');
    const [address = ''] = (await clusterNetworkOf(process.sim)).nodes();
    if (service !== undefined)
      return await kubectl([
        'get',
        'service',
        service,
        ...(flags.has('n') ? [`--namespace=${flags.get('n')}`] : []),
        `--output=jsonpath={range .spec.ports[*]}http://${address}:{.nodePort}{"\\n"}{end}`,
      ]);
    await process.print(`${address}\n`);
    return 0;
  } catch (error) {
    if (!(error instanceof ConnectionError)) throw error;
    await process.printError(`minikube: ${error.message}`);
    return 1;
  }
}

/** Turns a node on or off. Unlike the real `minikube node stop`, this cuts the power without a shutdown. */
async function setPower(process: LinuxProcess, node: string, isOn: boolean): Promise<number> {
  const network = await clusterNetworkOf(process.sim);
  if (!network.machines().includes(node))
    return process.fail('minikube: name one of the nodes that kubectl get nodes lists.');
  await network.setPower(node, isOn);
  return process.finish(
    isOn ? `${node} is on.\n` : `${node} has lost power. To turn it on, type minikube node start ${node}.\n`,
  );
}
