/**
 * Benchmarks `one-pod extender` with 5,000 nodes and 150,000 Pods, the most that Kubernetes supports. Each
 * cycle filters, scores and binds a new Pod. By default, kube-scheduler only sends 500 of the nodes.
 */
import { strictEqual } from 'node:assert';
import { nodeObject } from '@one-pod/simulator/internal/cluster/initial-objects.ts';
import { podOn, startListWatchServer } from '../cli/list-watch-server.ts';
import { loadRecording } from '../cli/recorded.ts';
import { startService } from '../cli/running-service.ts';
import type { Bench } from './bench.ts';
import { measureUnderLoad } from './under-load.ts';

const names = Array.from({ length: 5_000 }, (_, index) => `node-${index}`);

const plugin = `import { Status } from '#engine';
export default {
  name: 'Quiet',
  filter: (pod, node) => (node.pods.length < 100 ? undefined : Status.unschedulable('too busy')),
  score: (pod, node) => 100 - node.pods.length,
};`;

export const bench: Bench = {
  name: 'extender',
  async run() {
    const [{ spec, status }] = loadRecording('extender')[0].pods;
    let count = 0;
    const nextPod = () => ({
      ...podOn(undefined, `pod-${count}`),
      spec: { ...spec, nodeName: names[count++ % names.length] },
      status,
    });
    const nodes = names.map((name) => nodeObject({ name }, 0));
    const { kubeconfig, podEvent, close } = await startListWatchServer({
      nodes,
      pods: Array.from({ length: 150_000 }, nextPod),
    });
    const start = performance.now();
    const extender = await startService('extender quiet.ts', { 'quiet.ts': plugin, kubeconfig });
    const startMs = Math.round(performance.now() - start);
    const cycle = (NodeNames: readonly string[]) => async (): Promise<void> => {
      const bound = nextPod();
      const args = { Pod: { ...bound, spec: { ...spec, nodeName: undefined } }, NodeNames };
      strictEqual((await extender.post('/filter', args)).NodeNames.length, NodeNames.length);
      strictEqual((await extender.post('/prioritize', args)).length, NodeNames.length);
      podEvent('ADDED', bound);
    };
    try {
      const some = await measureUnderLoad('cyclesWith500Nodes', 1, cycle(names.slice(0, 500)));
      const all = await measureUnderLoad('cyclesWith5000Nodes', 1, cycle(names));
      const [, bytes] =
        /^process_resident_memory_bytes (\d+)/m.exec((await extender.send('/metrics')).body) ?? [];
      return { startMs, ...some, ...all, memoryMB: Math.round(Number(bytes) / 1e6) };
    } finally {
      await extender.stop();
      await close();
    }
  },
};
