/**
 * The kubelet's /metrics/resource endpoint, which metrics-server scrapes. It reports each container's CPU and
 * memory usage in the Prometheus text format.
 * Source: pkg/kubelet/metrics/collectors/resource_metrics.go, 1.36.4.
 */
import type { WorkerContext } from '../worker-context.ts';

export async function resourceMetrics({ cri }: WorkerContext): Promise<string> {
  const { stats } = await cri.poll('ListContainerStats', {});
  const lines = (metric: string, value: (stat: (typeof stats)[number]) => string): string[] => [
    `# TYPE ${metric} ${metric.endsWith('_total') ? 'counter' : 'gauge'}`,
    ...stats.map((stat) => {
      const labels = stat.attributes.labels;
      const [container, namespace, pod] = ['container.name', 'pod.namespace', 'pod.name'].map(
        (name) => labels[`io.kubernetes.${name}`],
      );
      return `${metric}{container="${container}",namespace="${namespace}",pod="${pod}"} ${value(stat)}`;
    }),
  ];
  return `${[
    ...lines('container_cpu_usage_seconds_total', ({ cpu }) =>
      String(Number(cpu.usageCoreNanoSeconds.value) / 1e9),
    ),
    ...lines('container_memory_working_set_bytes', ({ memory }) => memory.workingSetBytes.value),
  ].join('\n')}\n`;
}
