/**
 * Compares a replay's node activity with the recording: CRI, CNI, runc, the registry and the kubelet's loops.
 * Items are grouped into lanes (see lanes.ts), and their order is only compared within a lane.
 */
import type { Comparison } from '../../adapter.ts';
import { compareLanes, type LaneItem } from './lanes.ts';
import { normalizeNetwork } from './normalize.ts';
import type { Playback } from './playback.ts';
import { entriesOf, type Json, type Recording } from './recording.ts';

/** The CRI methods to ignore, because polling and garbage collection call them at varying times. */
const ignoredMethods =
  /^(List.*|PodSandboxStatus|ContainerStatus|Remove.*|Version|Status|ImageFsInfo|.*Stats|.*RuntimeConfig|ContainerStats)$/;

interface CriCall {
  readonly at: number;
  readonly method: string;
  readonly request: Json;
  readonly response: Json | null | undefined;
}

/** Returns the CRI calls as `[recorded, actual]`. */
function callsOf({ recording, cluster: { trace } }: Playback): [CriCall[], CriCall[]] {
  const answers = new Map(trace.ofKind('cri.answered').map(({ cause, data }) => [cause, data.response]));
  // Skip calls to a stopped containerd. It has no socket, so the recorder never saw them.
  const refused = new Set(
    trace
      .ofKind('cri.answered')
      .flatMap(({ cause, data }) => (/Unavailable/.test(JSON.stringify(data.error)) ? [cause] : [])),
  );
  const actual = trace
    .ofKind('cri.called')
    .filter(({ id }) => !refused.has(id))
    .map(({ id, at, data: { method, request } }) => ({
      at: at / 1_000,
      method,
      request: request as Json,
      response: answers.get(id) as Json | undefined,
    }));
  return [entriesOf(recording, 'cri-call') as unknown as CriCall[], actual];
}

/**
 * Maps container IDs to stable names, as `[recorded, actual]`. For example, `web 0` is a Pod's first sandbox,
 * and `web 0 nginx 1` is a restarted container in it.
 */
function containerNames(played: Playback): [Map<unknown, string>, Map<unknown, string>] {
  const namesIn = (calls: readonly CriCall[]): Map<unknown, string> => {
    const names = new Map<unknown, string>();
    for (const { request, response } of calls) {
      const id = response?.['podSandboxId'] ?? response?.['containerId'];
      if (!id) continue;
      const { name, attempt = 0 } = (request['config'] as Json)['metadata'] as Json;
      names.set(id, `${names.get(request['podSandboxId']) ?? ''} ${name} ${attempt}`.trim());
    }
    return names;
  };
  const [expected, actual] = callsOf(played);
  return [namesIn(expected), namesIn(actual)];
}

/** Compares CRI calls, with one lane per Pod. Containers stop in parallel, so each stop has its own lane. */
export function compareCriCalls(played: Playback): Comparison {
  const [expected, actual] = callsOf(played);
  return compareLanes(played.recording, criLanes(expected), criLanes(actual), ['cri.called', 'cri.answered']);
}

function criLanes(calls: readonly CriCall[]): LaneItem[] {
  const owners = new Map<string, { pod: string; container: string }>();
  // Only keep each sandbox's first stop, because garbage collection stops it again before removing it.
  const stopped = new Set<unknown>();
  return calls.flatMap(({ at, method, request, response }) => {
    const { config, podSandboxId, containerId, image, timeout } = request as {
      config?: { metadata?: { name: string } };
      podSandboxId?: string;
      containerId?: string;
      image?: { image?: string; annotations?: Json };
      timeout?: string;
    };
    const name = config?.metadata?.name ?? '';
    let owner = owners.get(containerId ?? podSandboxId ?? '');
    if (method === 'RunPodSandbox') owner = { pod: name, container: '' };
    if (method === 'CreateContainer') owner = { pod: owner?.pod ?? '', container: name };
    // Only keep image calls that are made for a Pod. The others are missing from some recordings.
    if (image?.annotations) owner = { pod: 'images', container: image.image ?? '' };
    const createdId = response?.['podSandboxId'] ?? response?.['containerId'];
    if (createdId && owner) owners.set(String(createdId), owner);
    if (!owner || ignoredMethods.test(method) || (method === 'StopPodSandbox' && stopped.has(podSandboxId)))
      return [];
    if (method === 'StopPodSandbox') stopped.add(podSandboxId);
    const { pod, container } = owner;
    const lane = method === 'StopContainer' ? `${pod} stop ${container}` : pod;
    return [{ at, lane, what: { method, container, ...(timeout !== undefined && { timeout }) } }];
  });
}

interface CniCall {
  readonly at: number;
  readonly plugin: string;
  readonly command: string;
  readonly env: Readonly<Record<string, string>>;
  readonly stdin: unknown;
  readonly stdout: unknown;
}

/** Compares the calls to CNI plugins, with their input and output. Each sandbox interface has a lane. */
export function compareCniCalls({ recording, cluster }: Playback): Comparison {
  const answers = cluster.trace.ofKind('cni.answered');
  const actual = cluster.trace.ofKind('cni.called').map(({ id, at, data }) => ({
    ...data,
    at: at / 1_000,
    stdout: answers.find(({ cause }) => cause === id)?.data.stdout,
  }));
  return compareLanes(
    recording,
    cniLanes(entriesOf(recording, 'cni-call') as unknown as CniCall[]),
    cniLanes(actual),
    ['cni.called', 'cni.answered'],
  );
}

function cniLanes(calls: readonly CniCall[]): LaneItem[] {
  const sandboxes = numbered(calls.map(({ env }) => env['CNI_CONTAINERID'] ?? ''));
  const gone = new Set<string>();
  // Only keep the first DEL, because garbage collection tears a sandbox's network down again.
  const first = calls.filter(({ plugin, command, env }) => {
    const del = `${env['CNI_CONTAINERID']} ${plugin}`;
    return command !== 'DEL' || (!gone.has(del) && gone.add(del));
  });
  return first.map(({ at, plugin, command, env, stdin, stdout }) => ({
    at,
    lane: `sandbox ${sandboxes.get(env['CNI_CONTAINERID'] ?? '')} ${env['CNI_IFNAME']}`,
    what: {
      plugin,
      command,
      stdin: normalizeNetwork(stdin),
      ...(command === 'ADD' && { stdout: normalizeNetwork(stdout) }),
    },
  }));
}

interface RuncCall {
  readonly at: number;
  readonly operation: string;
  readonly argv: readonly string[];
}

/** Compares the operation, flags and signal of each call to runc, with one lane per container. */
export function compareRuncCalls(played: Playback): Comparison {
  const { recording, cluster } = played;
  const [recordedNames, names] = containerNames(played);
  const inLanes = (calls: readonly RuncCall[], containers: ReadonlyMap<unknown, string>): LaneItem[] => {
    return calls.map(({ at, operation, argv }) => ({
      at,
      lane: `container ${containers.get(containerOf({ argv }))}`,
      what: [operation, ...argv.filter((word) => /^(\d+|--all|--force)$/.test(word))].join(' '),
    }));
  };
  return compareLanes(
    recording,
    inLanes(recordedRunc(recording), recordedNames),
    inLanes(
      cluster.trace.ofKind('runc.called').map(({ at, data }) => ({ ...data, at: at / 1_000 })),
      names,
    ),
    ['runc.called'],
  );
}

const recordedRunc = (recording: Recording): RuncCall[] =>
  entriesOf(recording, 'runc') as unknown as RuncCall[];

const containerOf = ({ argv }: Pick<RuncCall, 'argv'>): string =>
  argv.find((word) => /^[0-9a-f]{64}$/.test(word)) ?? '';

/** Compares the container starts and exits that the kubelet's PLEG (Pod Lifecycle Event Generator) saw. */
export function comparePlegEvents(played: Playback): Comparison {
  const { recording, cluster } = played;
  const [recordedNames, names] = containerNames(played);
  const expected = entriesOf(recording, 'kubelet-log').flatMap(({ at, message, fields }) => {
    const { event } = (fields ?? {}) as { event?: { Type: string; Data: string } };
    const seen = /^SyncLoop \(PLEG\): (event for pod|pod does not exist, ignore irrelevant event)$/.test(
      String(message),
    );
    return seen && event && recordedNames.has(event.Data)
      ? [{ at, lane: `container ${recordedNames.get(event.Data)}`, what: event.Type }]
      : [];
  });
  const actual = cluster.trace.ofKind('pleg.event').map(({ at, data: { container, type } }) => ({
    at: at / 1_000,
    lane: `container ${names.get(container)}`,
    what: type,
  }));
  return compareLanes(recording, expected, actual, ['pleg.event']);
}

/** Numbers the IDs from 1, in order of first appearance. */
const numbered = (ids: readonly string[]): Map<string, number> =>
  new Map([...new Set(ids)].map((id, index) => [id, index + 1]));

/** Compares the Pod updates that the kubelet's sync loop gets from the API server, with one lane per Pod. */
export function compareKubeletUpdates({ recording, cluster }: Playback): Comparison {
  const recordedPods = new Set(recording.pods.map(({ namespace, name }) => `${namespace}/${name}`));
  const expected = entriesOf(recording, 'kubelet-log').flatMap(({ at, message, fields }) => {
    const operation = /^SyncLoop (ADD|UPDATE|RECONCILE|DELETE|REMOVE)$/.exec(String(message))?.[1];
    const pods = (fields as { pods?: string[] } | undefined)?.pods ?? [];
    return operation
      ? pods.filter((pod) => recordedPods.has(pod)).map((pod) => ({ at, lane: pod, what: operation }))
      : [];
  });
  const actual = cluster.trace
    .ofKind('kubelet.pod')
    .filter(({ data: { operation } }) => operation !== 'SYNC')
    .map(({ at, data: { pod, operation } }) => ({ at: at / 1_000, lane: pod, what: operation }));
  return compareLanes(recording, expected, actual, ['kubelet.pod']);
}

/** Compares containerd's requests to the registry. Digests are masked, because the engine's differ. */
export function compareRegistryRequests({ recording, cluster }: Playback): Comparison {
  const request = (at: number, method: unknown, uri: string): LaneItem => ({
    at,
    lane: 'registry',
    what: `${method} ${uri.replace(/sha256:[0-9a-f]{64}/, '(digest)')}`,
  });
  return compareLanes(
    recording,
    entriesOf(recording, 'registry-request').map(({ at, method, url }) =>
      request(at, method, String(url).replace(/^https?:\/\/[^/]+/, '')),
    ),
    cluster.trace
      .ofKind('registry.requested')
      .map(({ at, data: { method, uri } }) => request(at / 1_000, method, uri)),
    ['registry.requested'],
  );
}
