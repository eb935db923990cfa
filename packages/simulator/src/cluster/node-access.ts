/** Implements the Cluster's `ssh`, `layers` and `checkNetwork`, which reach a node without the API server. */
import { checkNetwork as check } from '../cni/check.ts';
import { containerLayers, type Layers } from '../containerd/images/layers.ts';
import { runOnNode } from '../containerd/node/node-shell.ts';
import { nodesOf } from '../containerd/node/routing.ts';
import { runPrograms } from '../containerd/tasks/container-processes.ts';
import { type Node, nodeNameOf, podKey, runtimes, type Sandbox, tasksIn } from '../containerd/tasks/task.ts';
import type { CommandResult } from '../kubectl/kubectl.ts';
import type { SshClient } from '../linux/ssh-client.ts';
import type { Simulation } from '../sim/simulation.ts';
import { STEP } from '../sim/step.ts';

export async function ssh(
  sim: Simulation,
  name: string,
  line: string,
  client?: SshClient,
): Promise<CommandResult> {
  const node = runtimes(sim).get(`containerd/${name}`);
  if (!node) {
    const names = [...nodesOf(sim).values()].slice(0, 5).map(nodeNameOf);
    throw new Error(`There's no node ${name}. Use a name such as ${names.join(', ')}.`);
  }
  if (typeof line !== 'string')
    throw new TypeError(`ssh needs a command: cluster.ssh('${name}', 'crictl ps').`);
  if (sim.outages.has(node.name))
    return { stdout: '', stderr: `ssh: connect to host ${name} port 22: No route to host\n`, exitCode: 255 };
  return sim.inStep(STEP.runc, () => runOnNode(node, line, client));
}

export async function layers(sim: Simulation, pod: string, container?: string): Promise<Layers> {
  const { node, sandbox } = newestSandbox(sim, pod);
  const task = tasksIn(node, sandbox).findLast(
    ({ config }) => !container || config.metadata.name === container,
  );
  if (!task) throw notCreatedError(pod, container ? `a container ${container}` : 'a container');
  await sim.inStep(STEP.runc, async () => runPrograms(node, sandbox));
  await sim.settled();
  return containerLayers(node, task);
}

export async function checkNetwork(sim: Simulation, pod: string): Promise<string | undefined> {
  const { node, sandbox } = newestSandbox(sim, pod);
  const { network } = sandbox;
  if (!network?.result)
    throw new Error(`${pod} doesn't have a network of its own, so there's nothing to check.`);
  try {
    await sim.inStep(STEP.cniAdd, () => check(node.cni, network));
    return undefined;
  } catch (error) {
    return (error as Error).message;
  }
}

function newestSandbox(sim: Simulation, pod: string): { node: Node; sandbox: Sandbox } {
  const [newest] = [...nodesOf(sim).values()]
    .flatMap((node) => [...node.sandboxes.values()].map((sandbox) => ({ node, sandbox })))
    .filter(({ sandbox }) => [pod, `default/${pod}`].includes(podKey(sandbox.config)))
    .sort((a, b) => b.sandbox.createdAt - a.sandbox.createdAt);
  if (!newest) throw notCreatedError(pod, 'a sandbox');
  return newest;
}

const notCreatedError = (pod: string, what: string): Error =>
  new Error(
    `${pod} doesn't have ${what} yet. Wait for it with await cluster.until({ pod: '${pod}', phase: 'Running' }).`,
  );
