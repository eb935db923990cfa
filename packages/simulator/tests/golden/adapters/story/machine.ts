/**
 * Makes the engine's node as slow as the recorded one. That decides races, such as whether the kubelet sees a
 * container before it exits. Only the machine's delays are copied, not grace periods, back-offs or probes.
 */
import type { Cluster } from '#engine';
import type { Components } from '../../../../src/cluster/components.ts';
import type { Kubelet } from '../../../../src/kubelet/kubelet.ts';
import type { RandomStream } from '../../../../src/sim/random.ts';
import { micros } from '../../../../src/sim/time.ts';
import { privateField } from '../../../private-field.ts';
import { type Entry, entriesOf, type Json, type Recording, requestsOf } from './recording.ts';

const NODE = 'node-1';

/** About how long the engine's containerd takes for each call that's slowed down. */
const usualMs = {
  RunPodSandbox: 228,
  CreateContainer: 19,
  StartContainer: 90,
  StopContainer: 33,
  StopPodSandbox: 66,
};

/** The engine's usual time from a Pod's creation to RunPodSandbox, mostly spent waiting for volumes. */
const USUAL_VOLUMES_MS = 350;
/** The longest delay to copy. A slower Pod was waiting for something else, such as a node or a ConfigMap. */
const VOLUMES_DELAY_MS_MAX = 1_000;

type Method = keyof typeof usualMs;
type Call = (request: Json) => Promise<Json>;

interface CallTiming {
  /** The range of times, from the start of a CRI call, in which the call takes effect. */
  readonly earliestMs: number;
  readonly latestMs: number;
}

/** Gives CRI calls names that are the same in every run, based on their order instead of random IDs. */
class CallNames {
  readonly #ids = new Map<unknown, string>();
  readonly #counts = new Map<string, number>();

  next(method: string, { podSandboxId, containerId }: Json): string {
    const kind = `${method} ${this.#ids.get(containerId ?? podSandboxId)}`;
    const count = (this.#counts.get(kind) ?? 0) + 1;
    this.#counts.set(kind, count);
    return `${kind} ${count}`;
  }

  answered(name: string, response: Json | undefined): void {
    const id = response?.['podSandboxId'] ?? response?.['containerId'];
    if (id) this.#ids.set(id, name);
  }
}

/** Returns the kubelet of node-1, the only real node in the recorded cluster. */
export function kubeletOf(cluster: Cluster): Kubelet | undefined {
  return privateField<Components>(cluster, '#components').kubelets.find(({ nodeName }) => nodeName === NODE);
}

async function wait({ sim }: Kubelet, ms: number): Promise<void> {
  if (ms > 0) await sim.sleep(micros(Math.round(ms * 1_000)));
}

export function slowDown(cluster: Cluster, recording: Recording, random: RandomStream): void {
  const kubelet = kubeletOf(cluster);
  if (!kubelet) return;
  slowRuntime(kubelet, recording, random);
  slowVolumes(kubelet, recording);
}

function slowRuntime(kubelet: Kubelet, recording: Recording, random: RandomStream): void {
  const { runtime } = kubelet.options;
  const calls = runtime as unknown as Record<Method, Call>;
  const timings = readCallTimings(recording);
  const names = new CallNames();
  for (const method of Object.keys(usualMs) as Method[]) {
    const call = calls[method].bind(runtime);
    calls[method] = async (request) => {
      const name = names.next(method, request);
      const { earliestMs = 0, latestMs = 0 } = timings.get(name) ?? {};
      const effectMs = earliestMs + random.below(Math.floor(latestMs - earliestMs) + 1);
      await wait(kubelet, effectMs - usualMs[method]);
      try {
        const response = await call(request);
        names.answered(name, response);
        return response;
      } finally {
        await wait(kubelet, latestMs - Math.max(effectMs, usualMs[method]));
      }
    };
  }
}

function readCallTimings(recording: Recording): Map<string, CallTiming> {
  const names = new CallNames();
  const runc = entriesOf(recording, 'runc');
  const timings = new Map<string, CallTiming>();
  for (const call of entriesOf(recording, 'cri-call')) {
    const method = String(call['method']);
    if (!(method in usualMs)) continue;
    const [request, response] = [call['request'] as Json, call['response'] as Json | undefined];
    const name = names.next(method, request);
    names.answered(name, response);
    const id = request['containerId'] ?? request['podSandboxId'] ?? response?.['podSandboxId'];
    const ms = Number(call['ms']);
    const runcCalls = runc
      .filter(({ at, argv }) => at >= call.at && at <= call.at + ms && (argv as unknown[]).includes(id))
      .map((entry) => ({ ...entry, at: entry.at - call.at }));
    timings.set(name, estimateTiming(method, runcCalls, ms));
  }
  return timings;
}

/** Estimates when a CRI call took effect. `runc` has its calls to runc, with times relative to its start. */
function estimateTiming(method: string, runc: readonly Entry[], ms: number): CallTiming {
  const startOf = (word: string): number | undefined =>
    runc.find(({ argv }) => (argv as unknown[]).includes(word))?.at;
  if (method === 'StopContainer') {
    // Leave out the time from the first signal until runc's cleanup, which depends on the program.
    const delayMs = (runc[0]?.at ?? 0) + ms - (startOf('--all') ?? ms);
    return { earliestMs: delayMs, latestMs: delayMs };
  }
  // containerd reports a container as running until runc has deleted it.
  if (method === 'StartContainer' && startOf('delete') === undefined) return { earliestMs: ms, latestMs: ms };
  return { earliestMs: startOf('start') ?? runc.at(-1)?.at ?? ms, latestMs: ms };
}

/**
 * Delays each Pod's volume mounts as in the recording. The real kubelet's volume loops poll at arbitrary
 * times, which shifts a Pod's sandbox and its probes.
 */
function slowVolumes(kubelet: Kubelet, recording: Recording): void {
  const delays = new Map<unknown, number>();
  for (const { at, method, request } of entriesOf(recording, 'cri-call')) {
    if (method !== 'RunPodSandbox') continue;
    const { name } = ((request as Json)['config'] as Json)['metadata'] as Json;
    const created = entriesOf(recording, 'watch-event').find((entry) => entry['name'] === name);
    if (created && !delays.has(name)) delays.set(name, at - created.at - USUAL_VOLUMES_MS);
  }
  const { volumes } = kubelet;
  const waitForMounts = volumes.waitForMounts.bind(volumes);
  volumes.waitForMounts = async (pod, abandoned) => {
    const ms = delays.get(pod.metadata.name) ?? 0;
    delays.delete(pod.metadata.name);
    if (ms < VOLUMES_DELAY_MS_MAX) await wait(kubelet, ms);
    return waitForMounts(pod, abandoned);
  };
}

/**
 * Replays the 403s that the kubelet got from the Node authorizer. The authorizer can learn about a Pod later
 * than the kubelet. It then denies the GET before the first status write, so that status may never be
 * written.
 */
export function delayAuthorizer(cluster: Cluster, recording: Recording): void {
  const reads = requestsOf(recording).filter(
    ({ user, verb, resource }) => user === `system:node:${NODE}` && verb === 'get' && resource === 'pods',
  );
  const refusals = reads.flatMap(({ at, uri, status, response }) => {
    const allowed = reads.find((read) => read.uri === uri && read.status === 200);
    return status === 403 && allowed && allowed.at > at ? { uri, response, lateMs: allowed.at - at } : [];
  });
  const kubelet = refusals.length > 0 && kubeletOf(cluster);
  if (!kubelet) return;
  const { sim, statuses, workers, options } = kubelet;
  const { transport } = options.client;
  const roundTrip = transport.roundTrip.bind(transport);
  transport.roundTrip = async (request) => {
    const index = refusals.findIndex(({ uri }) => request.method === 'GET' && uri === request.path);
    const [refusal] = index < 0 ? [] : refusals.splice(index, 1);
    if (!refusal) return roundTrip(request);
    // Trigger the retry here. The real one came with another Pod's status, and those Pods aren't replayed.
    sim.after(micros(Math.round(refusal.lateMs * 1_000)), () => {
      for (const { uid, pod } of workers.values())
        if (refusal.uri.endsWith(`/${pod.metadata.name}`)) statuses.retry(uid);
    });
    return { status: 403, headers: {}, body: refusal.response };
  };
}
