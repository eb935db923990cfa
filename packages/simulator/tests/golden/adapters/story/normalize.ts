/** Replaces values that vary between runs with placeholders like `(uid)`. See recordings/story/README.md. */
import { isNoLimit, type Json } from './recording.ts';

const volatileKeys = new Set([
  'uid',
  'resourceVersion',
  'creationTimestamp',
  'deletionTimestamp',
  'lastTransitionTime',
  'lastProbeTime',
  'startTime',
  'startedAt',
  'finishedAt',
  'containerID',
  'imageID',
  'podIP',
  'ip',
]);

/** Returns a deep copy with placeholders for varying values, and without managedFields. */
export function normalizeObject(value: unknown, key = ''): unknown {
  if (value === null || value === undefined) return value;
  if (volatileKeys.has(key)) return `(${key})`;
  if (typeof value === 'string') return normalizeMessage(value);
  if (Array.isArray(value)) return value.map((item) => normalizeObject(item));
  if (typeof value !== 'object') return value;
  const copy: Record<string, unknown> = {};
  for (const [name, field] of Object.entries(value)) {
    if (name !== 'managedFields' && !isNoLimit(field)) copy[name] = normalizeObject(field, name);
  }
  return copy;
}

/**
 * Normalizes a Pod status patch. Drops lastTransitionTime, which a patch omits if it's in the same second as
 * the previous one. Also drops resources that are empty, or only have cgroup v1's value for "no limit".
 */
export function normalizePatch(patch: unknown): unknown {
  const text = JSON.stringify(patch, (key, value) => {
    if (key === 'lastTransitionTime' && typeof value === 'string') return undefined;
    const none =
      key === 'resources' && (isNoLimit(value.limits) || /^{("limits":null)?}$/.test(JSON.stringify(value)));
    return none ? undefined : value;
  });
  return normalizeObject(JSON.parse(text));
}

/** Masks the registry's address in an error message, because the recorded node pulled from a local mirror. */
export const withoutMirror = (text: string): string =>
  text.replace(
    /Head "https?:\/\/[^/]+([^"?]*)[^"]*": dial tcp [\d.:]+:/g,
    'Head "(registry)$1": dial tcp (registry):',
  );

/** Masks durations, IDs and addresses in the text of an Event or a status. */
export const normalizeMessage = (message: string): string =>
  withoutMirror(message)
    .replace(/[0-9a-f]{64}/g, '(id)')
    .replace(/[0-9a-f]{8}-[0-9a-f-]{27}/g, '(uid)')
    .replace(/self\/fd\/\d+/g, 'self/fd/(number)')
    .replace(/kube-api-access-\w{5}/g, 'kube-api-access-(suffix)')
    .replace(/\b10\.244\.\d+\.\d+:/g, '(address):')
    .replace(/\b(\d+m)?\d+(\.\d+)?(ms|s)\b/g, '(span)')
    .replace(/Image size: \d+/, 'Image size: (bytes)');

/** Masks the addresses, veth names and network namespaces in a CNI plugin's input or output. */
export function normalizeNetwork(value: unknown): unknown {
  if (value === undefined || value === null) return null;
  const text = JSON.stringify(value)
    .replace(/"mac":"(?!00:00)[0-9a-f:]+"/g, '"mac":"(mac)"')
    .replace(/veth[0-9a-f]{8}/g, '(veth)')
    .replace(/netns\/cni-[0-9a-f-]{36}/g, 'netns/(id)')
    .replace(/"10\.244\.1\.(?!1")\d+(\/\d+)?"/g, (_, mask = '') => `"(address)${mask}"`);
  return JSON.parse(text);
}

/** Masks a deleted Pod's back-off reason, as timing decides between ErrImagePull and ImagePullBackOff. */
export function normalizeWaiting(pod: Json): Json {
  const { deletionTimestamp } = pod['metadata'] as { deletionTimestamp?: string };
  if (deletionTimestamp === undefined) return pod;
  return JSON.parse(
    JSON.stringify(pod, (key, value) =>
      key === 'waiting' && /^(ErrImagePull|ImagePullBackOff|CrashLoopBackOff)$/.test(value.reason)
        ? '(in back-off)'
        : value,
    ),
  );
}
