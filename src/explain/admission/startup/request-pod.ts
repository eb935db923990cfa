/** Finds out whether nginx works, by sending it an HTTP request from its node. A ready Pod may not answer. */

import { originalOf } from '@one-pod/simulator/internal/containerd/images/registry.ts';
import { logFileOf } from '@one-pod/simulator/internal/containerd/tasks/container-log.ts';
import { runProgram } from '@one-pod/simulator/internal/containerd/tasks/container-processes.ts';
import { connectInside } from '@one-pod/simulator/internal/containerd/tasks/exec.ts';
import { type Node, podKey, runtimes, type Task } from '@one-pod/simulator/internal/containerd/tasks/task.ts';
import { ANY_PORT, ConnectionError } from '@one-pod/simulator/internal/linux/network.ts';
import { waitUntil } from '@one-pod/simulator/internal/linux/open-requests.ts';
import type { ProcessGroup } from '@one-pod/simulator/internal/linux/process.ts';
import type { Simulation } from '@one-pod/simulator/sim/simulation.ts';
import { type Cluster, host } from '#engine';

type RequestResult =
  | {
      readonly kind: 'answered';
      readonly port: number;
      readonly status: number;
      readonly openPorts: number[];
    }
  | { readonly kind: 'loopback only' | 'cut off' | 'no workers' | 'no response'; readonly port: number }
  | { readonly kind: 'not started' | 'no port' };

export type Reply = RequestResult & {
  readonly container: string;
  /** The last error in nginx's log, such as `setgid(101) failed (1: Operation not permitted)`. */
  readonly loggedError?: string | undefined;
};

const TIMEOUT_SECONDS = 5;

const isSuccess = (result: RequestResult): boolean => result.kind === 'answered' && result.status < 400;

/**
 * Requests `/` from each running container of a Pod that has the official nginx image. The engine doesn't
 * know other images well enough to judge them. This advances the cluster's clock, and adds to its trace.
 */
export async function requestPod(cluster: Cluster, pod: string): Promise<Reply[]> {
  const sim = host.simulation as Simulation;
  const node = runtimes(sim).get(`containerd/${cluster.pod(pod)?.spec.nodeName}`);
  if (!node || sim.outages.has(node.name)) return [];
  const tasks = [...node.tasks.values()].filter(
    ({ sandbox, state, image }) =>
      podKey(sandbox.config) === pod &&
      state === 'CONTAINER_RUNNING' &&
      originalOf(image.reference).repository === 'library/nginx',
  );
  const replies: Reply[] = [];
  for (const task of tasks) {
    const result = await sim.call('a request to nginx', () => requestContainer(node, task));
    if (result)
      replies.push({
        ...result,
        container: task.config.metadata.name,
        loggedError: findLoggedError(node, task),
      });
  }
  return replies;
}

/** Tries the container's ports until one works. Returns undefined if it runs some other kind of server. */
async function requestContainer(node: Node, task: Task): Promise<RequestResult | undefined> {
  const group = runProgram(node, task);
  // The engine defers a container's program until `runProgram` asks for it, so wait for it to open its ports.
  await node.sim.settled();
  // A container can see other containers' ports, and sometimes their processes.
  const processes = [...group.processes.values()].filter((each) => each.group.cgroup === group.cgroup);
  const ports = [...group.network.ports.entries()].filter(([, { hostPid }]) =>
    processes.some((each) => each.hostPid === hostPid),
  );
  if (ports.some(([port, { http }]) => port === ANY_PORT || !http)) return undefined;
  const hasProcess = (role: string): boolean =>
    processes.some(({ argv }) => argv[0] === 'nginx:' && argv[1] === role);
  const results: RequestResult[] = [];
  for (const [port] of ports) {
    const result = await requestPort(node, task, group, port);
    if (isSuccess(result)) return result;
    results.push(
      result.kind === 'no response' && !hasProcess('worker') ? { kind: 'no workers', port } : result,
    );
  }
  const result = results.find(({ kind }) => kind !== 'loopback only') ?? results[0];
  return result ?? { kind: hasProcess('master') ? 'no port' : 'not started' };
}

async function requestPort(
  node: Node,
  { sandbox }: Task,
  { network }: ProcessGroup,
  port: number,
): Promise<RequestResult> {
  let isConnected = false;
  try {
    const { http } = await connectInside(node, sandbox, port, true);
    isConnected = true;
    const response = await http?.(
      {
        method: 'GET',
        path: '/',
        headers: { host: network.address },
        body: '',
        client: node.cni.nodeAddress,
      },
      waitUntil(node, TIMEOUT_SECONDS),
    );
    if (!response) return { kind: 'no response', port };
    const openPorts = [...network.ports.entries()].map(([number]) => number);
    return { kind: 'answered', port, status: response.status, openPorts };
  } catch (error) {
    if (!(error instanceof ConnectionError)) throw error;
    if (isConnected) return { kind: 'no response', port };
    return { kind: error.reason === 'refused' ? 'loopback only' : 'cut off', port };
  }
}

/** Matches a line such as `… [error] 29#29: *1 MESSAGE, client: …`, and captures the message. */
const LOGGED_ERROR = /\[(?:emerg|error)\] \d+#\d+: (?:\*\d+ )?(.*?)(?:, client: |$)/gm;

const findLoggedError = (node: Node, task: Task): string | undefined =>
  [...(logFileOf(node, task)?.text ?? '').matchAll(LOGGED_ERROR)].at(-1)?.[1];
