/**
 * Generates `kubectl get` output for a large, full cluster. Its Pods are realistic in size, and have a secret
 * in their environment.
 */

import { toYaml } from '@one-pod/simulator/api/encoding/yaml.ts';
import type { Pod } from '@one-pod/simulator/api/generated/core-v1.ts';
import { node, pod } from './objects.ts';
import { recordedPod } from './recorded-pod.ts';

export const SECRET = 'hunter2-do-not-share';
const ZONE = 'topology.kubernetes.io/zone';

/** Returns a template made from a recorded Pod. `largeExport` fills in the placeholders, such as `zzNODE`. */
function runningPod(cpu: string): Pod {
  const [recorded] = recordedPod('delete-grace', '"Running"');
  const env = Array.from({ length: 10 }, (_, index) => ({ name: `PASSWORD_${index}`, value: SECRET }));
  const containers = recorded.spec.containers.map((container) => ({
    ...container,
    env,
    resources: { requests: { cpu, memory: '256Mi' } },
  }));
  const metadata = { name: 'zzPOD', uid: 'zzPOD', namespace: 'zzTEAM', labels: { app: 'zzAPP' } };
  return { ...recorded, metadata, spec: { ...recorded.spec, containers, nodeName: 'zzNODE' } };
}

/**
 * Yields the export in chunks. Each node has 1.2 CPUs free, and every fourth has `tier=premium`. The Pod
 * `checkout-7d9c` is pending in the namespace `shop`.
 */
export function* largeExport(format: 'yaml' | 'json', nodes: number, podsPerNode: number): Iterable<string> {
  const isJson = format === 'json';
  const item = (object: object): string =>
    isJson ? `${JSON.stringify(object, null, 4).replace(/^/gm, '        ')},\n` : toYaml([object]);
  const running = item(runningPod(`${2800 / podsPerNode}m`));
  yield isJson ? '{\n    "apiVersion": "v1",\n    "items": [\n' : 'apiVersion: v1\nitems:\n';
  for (let index = 0; index < nodes; index++) {
    const NODE = `node-${index}`;
    yield item(node(NODE, { tier: index % 4 === 0 ? 'premium' : 'standard', [ZONE]: `zone-${index % 3}` }));
    for (let app = 0; app < podsPerNode; app++) {
      const values: Record<string, string> = {
        NODE,
        POD: `app-${app}-${index}`,
        APP: `app-${app}`,
        TEAM: `team-${index % 50}`,
      };
      yield running.replace(/zz([A-Z]+)/g, (_, name) => values[name] ?? '');
    }
  }
  const pending = pod('checkout-7d9c', { nodeSelector: { tier: 'premium' } }, '2', { namespace: 'shop' });
  yield item(pending).replace(/,\n$/, '\n');
  yield isJson ? '    ],\n    "kind": "List"\n}\n' : 'kind: List\n';
}
