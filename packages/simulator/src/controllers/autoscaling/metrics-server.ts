/**
 * metrics-server scrapes each kubelet every 15 seconds, and serves the usage as metrics.k8s.io, for the
 * autoscaler and `kubectl top`. On a real cluster, you have to install it. Here, it starts as soon as a
 * HorizontalPodAutoscaler or the metrics APIService is created.
 * Source: kubernetes-sigs/metrics-server.
 */

import { aggregatedServers } from '../../api/client/aggregated-server.ts';
import type { ApiRequest } from '../../api/client/client.ts';
import { kubeletServers } from '../../api/client/pod-streams.ts';
import type { APIService } from '../../api/generated/apiregistration-v1.ts';
import type { Node, Pod } from '../../api/generated/core-v1.ts';
import { type KubeObject, objectKey } from '../../api/object.ts';
import { parseLabelSelector } from '../../api/parse-label-selector.ts';
import { quantityMillis } from '../../api/quantities.ts';
import { ifFound, notFound } from '../../api/status.ts';
import { notesOf, notSimulated } from '../../sim/notes.ts';
import { type Micros, rfc3339, seconds } from '../../sim/time.ts';
import type { ControllerContext } from '../controller-context.ts';
import { updateStatus } from '../object-requests.ts';
import { repeat } from '../repeat.ts';

const NAME = 'v1beta1.metrics.k8s.io';
const SERVICES = '/apis/apiregistration.k8s.io/v1/apiservices';
const RESOLUTION = seconds(15);
/** The CPU and memory that a node uses without any Pods. */
const systemUsage = { cpu: 0.04, memory: 400 * 1_048_576 };

const apiService: APIService = {
  apiVersion: 'apiregistration.k8s.io/v1',
  kind: 'APIService',
  metadata: { name: NAME, labels: { 'k8s-app': 'metrics-server' } },
  spec: {
    group: 'metrics.k8s.io',
    groupPriorityMinimum: 100,
    insecureSkipTLSVerify: true,
    service: { name: 'metrics-server', namespace: 'kube-system' },
    version: 'v1beta1',
    versionPriority: 100,
  },
};

/** CPU usage in cores, and memory usage in bytes. */
interface Usage {
  readonly cpu: number;
  readonly memory: number;
}

interface Sample {
  readonly at: Micros;
  readonly cpuSeconds: number;
  readonly memory: number;
  /** The factors (at most 1) that scale this usage down so that all containers fit on the node. */
  shares?: Usage;
}

export async function startController({ sim, client, watch, queue }: ControllerContext): Promise<void> {
  const nodes = watch<Node>('/api/v1/nodes');
  const pods = watch<Pod>('/api/v1/pods');
  /** The last two samples of each container, by `namespace/pod/container`. */
  const samples = new Map<string, readonly [before: Sample | undefined, last: Sample]>();
  let scrapedAt: Micros = sim.now;

  aggregatedServers(sim).set(NAME, {
    group: 'metrics.k8s.io',
    version: 'v1beta1',
    resources: [
      { resource: 'nodes', kind: 'NodeMetrics', namespaced: false, verbs: ['get', 'list'] },
      { resource: 'pods', kind: 'PodMetrics', namespaced: true, verbs: ['get', 'list'] },
    ],
    answer: async (request) => handleRequest(request),
  });
  const install = queue({
    workers: 1,
    async sync() {
      const stored = await ifFound(client.get<APIService>(`${SERVICES}/${NAME}`));
      const service = stored ?? (await client.create<APIService>(SERVICES, apiService));
      const condition = {
        type: 'Available',
        status: 'True',
        lastTransitionTime: rfc3339(sim.now),
        reason: 'Passed',
        message: 'all checks passed',
      };
      await updateStatus(client, service, { conditions: [condition] });
      await scrape();
    },
  });
  install.add(NAME);
  repeat(sim, 'metrics-server', RESOLUTION, scrape);

  async function scrape(): Promise<void> {
    const seen = new Set<string>();
    scrapedAt = sim.now;
    for (const [name, node] of nodes) {
      const component = `kubelet/${name}`;
      const kubelet = kubeletServers(sim).get(component);
      if (!kubelet || sim.outages.has(component)) continue;
      const { body } = await kubelet({ path: '/metrics/resource', query: {}, command: [], stdin: '' });
      const nodeSamples = parseSamples(String(body), sim.now);
      for (const [container, sample] of nodeSamples) {
        seen.add(container);
        samples.set(container, [samples.get(container)?.[1], sample]);
      }
      scaleToCapacity(node, nodeSamples);
    }
    for (const container of samples.keys()) if (!seen.has(container)) samples.delete(container);
  }

  /**
   * Scales a node's samples down to its capacity. Simulated programs don't compete for CPU and memory, so
   * their total can exceed it.
   */
  function scaleToCapacity({ status }: Node, nodeSamples: ReadonlyMap<string, Sample>): void {
    const usages = [...nodeSamples.keys()].flatMap((container) => usageOf(container) ?? []);
    const share = (resource: keyof Usage): number => {
      const room = quantityMillis(status.allocatable?.[resource] ?? 0) / 1_000 - systemUsage[resource];
      const wanted = usages.reduce((sum, usage) => sum + usage[resource], 0);
      return room > 0 && wanted > room ? room / wanted : 1;
    };
    const shares = { cpu: share('cpu'), memory: share('memory') };
    for (const sample of nodeSamples.values()) sample.shares = shares;
    if (shares.cpu < 1)
      notesOf(sim).add(
        notSimulated(
          "programs that compete for a node's CPU",
          'The metrics are scaled down to fit the node, but nothing runs slower.',
        ),
      );
  }

  /** A container's usage. It's undefined until there are two samples. */
  function usageOf(container: string): Usage | undefined {
    const [before, last] = samples.get(container) ?? [];
    if (!before || !last || last.at === before.at) return undefined;
    const span = (last.at - before.at) / 1e6;
    const { cpu = 1, memory = 1 } = last.shares ?? {};
    return {
      cpu: (cpu * Math.max(0, last.cpuSeconds - before.cpuSeconds)) / span,
      memory: memory * last.memory,
    };
  }

  function handleRequest({ path, query = {} }: ApiRequest): unknown {
    const [, , , , ...rest] = path.split('/');
    const namespace = rest[0] === 'namespaces' ? rest[1] : undefined;
    const [plural, name] = namespace === undefined ? rest : rest.slice(2);
    const isPods = plural === 'pods';
    const selector = parseLabelSelector(query['labelSelector'] ?? '');
    const objects: readonly KubeObject[] = [...(isPods ? pods : nodes).values()];
    const items = objects.flatMap((object) => {
      const { metadata } = object;
      if (namespace !== undefined && metadata.namespace !== namespace) return [];
      if ((name !== undefined && metadata.name !== name) || !selector.matches(metadata.labels)) return [];
      return (isPods ? podMetrics(object as Pod) : nodeMetrics(object as Node)) ?? [];
    });
    const apiVersion = 'metrics.k8s.io/v1beta1';
    const kind = isPods ? 'PodMetrics' : 'NodeMetrics';
    if (name === undefined) return { kind: `${kind}List`, apiVersion, metadata: {}, items };
    if (!items[0]) throw notFound({ group: 'metrics.k8s.io', resource: plural ?? '' }, name);
    return { kind, apiVersion, ...items[0] };
  }

  function commonFields({ metadata }: KubeObject): object {
    const { name, namespace, labels } = metadata;
    const time = rfc3339(scrapedAt);
    return {
      metadata: { name, ...(namespace && { namespace }), creationTimestamp: time, ...(labels && { labels }) },
      timestamp: time,
      window: '15s',
    };
  }

  function podMetrics(pod: Pod): object | undefined {
    const containers = pod.spec.containers.map(({ name }) => ({
      name,
      usage: usageOf(`${objectKey(pod)}/${name}`),
    }));
    if (containers.some(({ usage }) => !usage)) return undefined;
    return {
      ...commonFields(pod),
      containers: containers.map(({ name, usage }) => ({ name, usage: asQuantities(usage) })),
    };
  }

  function nodeMetrics(node: Node): object {
    const nodePods = [...pods.values()].filter(({ spec }) => spec.nodeName === node.metadata.name);
    const usages = nodePods.flatMap((pod) =>
      pod.spec.containers.flatMap(({ name }) => usageOf(`${objectKey(pod)}/${name}`) ?? []),
    );
    const total = [systemUsage, ...usages].reduce((sum, { cpu, memory }) => ({
      cpu: sum.cpu + cpu,
      memory: sum.memory + memory,
    }));
    return { ...commonFields(node), usage: asQuantities(total) };
  }
}

const asQuantities = ({ cpu, memory }: Usage = { cpu: 0, memory: 0 }): object => ({
  cpu: `${Math.round(cpu * 1e9)}n`,
  memory: `${Math.ceil(memory / 1_024)}Ki`,
});

/** Parses a kubelet's /metrics/resource response into samples, keyed by `namespace/pod/container`. */
function parseSamples(text: string, at: Micros): Map<string, Sample> {
  const samples = new Map<string, Sample>();
  const line = /^container_(cpu|memory)\w+{container="(.*?)",namespace="(.*?)",pod="(.*?)"} (\S+)$/gm;
  for (const [, what, container, namespace, pod, value] of text.matchAll(line)) {
    const key = `${namespace}/${pod}/${container}`;
    const sample = samples.get(key) ?? { at, cpuSeconds: 0, memory: 0 };
    samples.set(key, { ...sample, [what === 'cpu' ? 'cpuSeconds' : 'memory']: Number(value) });
  }
  return samples;
}
