/** Checks whether a Pod's volumes give it the company's certificates. */
import { objectsAt } from '@one-pod/simulator/history/history.ts';
import type { Pod, TraceEvent } from '#engine';

export const CERTIFICATES = 'company-certs-v2';

interface WithData {
  readonly data?: Readonly<Record<string, string>>;
}

/** Whether the first container mounts a ConfigMap or a Secret with the certificates, whatever its name. */
export function hasCertificates({ spec }: Pod, events: readonly TraceEvent[]): boolean {
  const valuesAt = (position: number, plural: string, name = ''): string[] => {
    const object = objectsAt({ events, untraced: [] }, position).get(`/registry/${plural}/web/${name}`) as
      | WithData
      | undefined;
    return Object.values(object?.data ?? {});
  };
  const mounted = spec.containers[0]?.volumeMounts?.map(({ name }) => name) ?? [];
  const texts = (spec.volumes ?? [])
    .filter(({ name }) => mounted.includes(name))
    .flatMap(({ configMap, secret, projected }) => [
      [configMap?.name, secret?.secretName],
      ...(projected?.sources ?? []).map((source) => [source.configMap?.name, source.secret?.name]),
    ])
    .flatMap(([configMap, secret]) => [
      ...valuesAt(events.length, 'configmaps', configMap),
      ...valuesAt(events.length, 'secrets', secret).map((text) => atob(text)),
    ]);
  // Take the original from the setup, because pod.yaml can overwrite it.
  const setupEnd = events.findIndex(({ kind }) => kind === 'setup.ended');
  const [original] = valuesAt(setupEnd, 'configmaps', CERTIFICATES);
  return texts.some((text) => text.trim() === original);
}
