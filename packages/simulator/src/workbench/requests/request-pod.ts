/**
 * Finds out whether nginx works, by sending it an HTTP request from its node. The Pod's status can't tell,
 * because a Pod without a readiness probe counts as ready even if nothing listens on its port.
 */

import { originalOf } from '../../containerd/images/registry.ts';
import { logFileOf } from '../../containerd/tasks/container-log.ts';
import { runProgram } from '../../containerd/tasks/container-processes.ts';
import { connectInside } from '../../containerd/tasks/exec.ts';
import { type Node, podKey, runtimes, type Task } from '../../containerd/tasks/task.ts';
import { ANY_PORT, ConnectionError } from '../../linux/network.ts';
import { waitUntil } from '../../linux/open-requests.ts';
import type { ProcessGroup } from '../../linux/process.ts';
import type { Simulation } from '../../sim/simulation.ts';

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
 * Requests `/` from each running container of a Pod, such as `default/nginx`. Skips containers without the
 * official nginx image, because the simulator doesn't know which ports other images should answer on. The
 * requests advance the simulation's clock, and add to its trace.
 */
export async function requestPod(sim: Simulation, pod: string, nodeName = ''): Promise<Reply[]> {
  const node = runtimes(sim).get(`containerd/${nodeName}`);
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

/**
 * Requests each of the container's open ports until one answers. Returns undefined if the container's command
 * has started a server that doesn't speak HTTP.
 */
async function requestContainer(node: Node, task: Task): Promise<RequestResult | undefined> {
  const group = runProgram(node, task);
  // To save time, the simulator only starts a container's program in `runProgram`. Let it open its ports.
  await node.sim.settled();
  // A Pod's containers share their ports, and may share their processes. Only keep this container's own.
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
