import type { Pod, TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';

/** The Pod starts soon after its settings exist, and not before. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const puts = events.filter((event) => event.kind === 'etcd.put');
  const settings = puts.find(({ data }) => data.key === '/registry/configmaps/default/shop')?.at;
  const web = puts.filter(({ data }) => data.key === '/registry/pods/default/web');
  const spec = (web.at(-1)?.data.value as Pod | undefined)?.spec;
  const volume = spec?.volumes?.find(({ configMap }) => configMap?.name === 'shop');
  const mounts =
    volume !== undefined &&
    spec?.containers.some(({ volumeMounts }) => volumeMounts?.some(({ name }) => name === volume.name)) ===
      true;
  const running = web.find(({ data }) => (data.value as Pod).status.phase === 'Running')?.at;
  const late = ((running ?? Number.POSITIVE_INFINITY) - (settings ?? 0)) / 1e6;
  const woken = events.some((event) => event.kind === 'kubelet.pod' && event.data.operation === 'UPDATE');
  return [
    {
      passed: settings !== undefined && settings >= 40e6,
      words:
        settings !== undefined && settings >= 40e6
          ? 'The ConfigMap was still created after 40 seconds.'
          : 'The ConfigMap has to be created after 40 seconds, and no earlier. Put those lines back.',
    },
    {
      passed: mounts,
      words: mounts
        ? 'web mounts the ConfigMap.'
        : 'web starts right away, but only because it no longer mounts the ConfigMap. Put the volume back.',
    },
    {
      passed: late >= 0 && late < 5,
      words:
        late < 0
          ? `web started ${Math.round(-late)} s before the ConfigMap existed, so its volume was empty.`
          : late < 5
            ? `web started ${late.toFixed(1)} s after the ConfigMap was created.`
            : Number.isFinite(late)
              ? woken
                ? `web still started ${Math.round(late)} s late. The kubelet saw your change to the Pod, but it didn’t retry the volume any sooner.`
                : `web started ${Math.round(late)} s after the ConfigMap was created. That’s how long the kubelet waited before it tried the volume again.`
              : 'web never started.',
      outcome: `web starts **${late.toFixed(1)} seconds** after the ConfigMap is created.`,
    },
  ];
}
