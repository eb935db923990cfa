/** Test helpers that build nodes and Pods, and ask `why` to explain a stuck Pod. */

import { toYaml } from '@one-pod/simulator/api/encoding/yaml.ts';
import type { Node, NodeSpec, Pod, PodSpec } from '@one-pod/simulator/api/generated/core-v1.ts';
import { Analysis } from '../../../src/explain/why/analysis.ts';
import type { PodAnswer } from '../../../src/explain/why/answer.ts';
import { readClusterFile } from '../../../src/explain/why/read-file.ts';

export const node = (name: string, labels: Record<string, string> = {}, spec: NodeSpec = {}): Node => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name, labels: { 'kubernetes.io/hostname': name, ...labels } },
  spec,
  status: { allocatable: { cpu: '4', memory: '16Gi', pods: '110' } },
});

export const pod = (
  name: string,
  spec: Partial<PodSpec> = {},
  cpu = '1',
  metadata: Pod['metadata'] = {},
): Pod => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, namespace: 'default', ...metadata },
  spec: { containers: [{ name: 'app', image: 'nginx', resources: { requests: { cpu } } }], ...spec },
  status: { phase: spec.nodeName ? 'Running' : 'Pending' },
});

/** Returns a copy of the Pod that's marked Unschedulable, with this message from the scheduler. */
export const withSchedulerMessage = (pending: Pod, message: string): Pod => ({
  ...pending,
  status: {
    phase: 'Pending',
    conditions: [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message }],
  },
});

export const listOf = (items: readonly object[]) => ({ apiVersion: 'v1', items, kind: 'List' });

export const yamlOf = (items: readonly object[]): string => toYaml(listOf(items));

export const readExport = (text: string | Uint8Array) => readClusterFile('cluster.yaml', [Buffer.from(text)]);

/** Reads text or objects as a cluster export, and explains the Pod `which`, or else the first waiting Pod. */
export async function explain(input: string | readonly object[], which?: Pod): Promise<PodAnswer> {
  const analysis = new Analysis(
    await readExport(typeof input === 'string' ? input : JSON.stringify(listOf(input))),
  );
  const { name = '', namespace = '' } = which?.metadata ?? analysis.listWaitingPods()[0] ?? {};
  return analysis.explain({ name, namespace });
}
