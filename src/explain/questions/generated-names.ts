/**
 * Shortens generated names, such as `web-7887448d46-9bbr2`, so that their suffixes don't count as differences
 * between runs.
 */
import type { KubeObject, Pod, TraceEvent } from '#engine';
import { ofKind } from './run.ts';

const TOKEN_VOLUME = 'kube-api-access-';

/** Returns a function that shortens each of the run's generated names in a text, to `web-…`. */
export function createNameShortener(events: readonly TraceEvent[]): (text: string) => string {
  const short = new Map<string, string>();
  for (const { data } of ofKind(events, 'etcd.put')) {
    const object = data.value as KubeObject | undefined;
    const { name = '', generateName, labels = {} } = object?.metadata ?? {};
    const hash = labels['pod-template-hash'];
    const start = hash && name.includes(`-${hash}`) ? name.slice(0, name.indexOf(hash)) : generateName;
    // A StatefulSet's Pods have a `generateName`, but their names are the same in each run.
    if (start && name.startsWith(start) && !labels['statefulset.kubernetes.io/pod-name'])
      short.set(name, `${start}…`);
    if (hash) short.set(hash, '…');
    for (const volume of (object as Partial<Pod> | undefined)?.spec?.volumes ?? [])
      if (volume.name.startsWith(TOKEN_VOLUME)) short.set(volume.name, `${TOKEN_VOLUME}…`);
  }
  return (text) => text.replace(/[a-z0-9][a-z0-9-]*/g, (word) => short.get(word) ?? word);
}

/** What a sentence calls a Pod: `nginx`, or "a Pod of web" for `web-…`. */
export const formatPodName = (shortened: string): string => shortened.replace(/^(.+?)-?…$/, 'a Pod of $1');
