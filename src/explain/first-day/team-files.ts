/**
 * Checks whether intranet's containers get the files that the team's Pods need. It works them out from the Pod's
 * volumes, because no container runs before the last puzzle.
 */
import type { VolumeProjection } from '@one-pod/simulator/api/generated/core-v1.ts';
import { objectsAt } from '@one-pod/simulator/history/history.ts';
import type { Container, KubeObject, Pod } from '#engine';
import type { Run } from '../questions/run.ts';
import { code } from '../words.ts';

export const CERTIFICATES = 'company-certs-v2';

/** These texts are also in content/cells/first-day/company.ts. */
const teamFiles = [
  { what: 'the company’s certificates', path: '/etc/trust/root.crt', text: 'subject=CN=example.com' },
  { what: 'the proxy’s address', path: '/etc/proxy/address', text: 'proxy.example.com' },
] as const;

type Objects = ReadonlyMap<
  string,
  KubeObject & Partial<Record<'data' | 'binaryData', Record<string, string>>>
>;

interface VolumeFile {
  readonly path: string;
  readonly text: string | undefined;
  readonly mode?: number | undefined;
  /** Where the text comes from, such as "the ConfigMap `a`". */
  readonly source: string;
}

type MountedFile = VolumeFile & { readonly volume: string };

/** Finds the first of the team's files that one of the Pod's containers can't read. The certificates come first. */
export function findMissingFile(
  pod: Pod,
  run: Run,
): { container: string; what: string; path: string } | undefined {
  const objects = objectsAt(run, run.events.length);
  for (const { what, path, text } of teamFiles) {
    const container = pod.spec.containers.find(
      (each) => readFile(pod, each, path, objects)?.text?.trim() !== text,
    );
    if (container) return { container: container.name, what, path };
  }
  return undefined;
}

/** Finds the volume and the object from which the Pod's first container gets the certificates. */
export function findCertificates(pod: Pod, run: Run): MountedFile | undefined {
  const [container] = pod.spec.containers;
  return container && readFile(pod, container, teamFiles[0].path, objectsAt(run, run.events.length));
}

/** Joins and cleans up paths. The result begins and ends with a slash, so that `startsWith` compares whole names. */
const joinPaths = (...paths: string[]): string => `/${paths.join('/')}/`.replace(/\/(\.?\/)+/g, '/');

function readFile(pod: Pod, container: Container, path: string, objects: Objects): MountedFile | undefined {
  // The deepest mount hides the others.
  const mount = container.volumeMounts
    ?.map((each) => ({ ...each, mountPath: joinPaths(each.mountPath) }))
    .filter(({ mountPath }) => joinPaths(path).startsWith(mountPath))
    .sort((a, b) => b.mountPath.length - a.mountPath.length)[0];
  const volume = pod.spec.volumes?.find(({ name }) => name === mount?.name);
  if (!mount || !volume) return undefined;
  const { configMap, secret, downwardAPI, projected } = volume;
  const sources = projected?.sources ?? [
    { ...volume, ...(secret && { secret: { ...secret, name: secret.secretName ?? '' } }) },
  ];
  const wanted = joinPaths(mount.subPath ?? '', path.slice(mount.mountPath.length));
  const file = sources
    .flatMap((source) => listFiles(source, pod, objects))
    .findLast((each) => joinPaths(each.path) === wanted && each.text !== undefined);
  const mode = file?.mode ?? (configMap ?? secret ?? downwardAPI ?? projected)?.defaultMode ?? 0;
  // The file belongs to root, so a mode such as 0400 locks intranet out, unless the Pod has an `fsGroup`.
  const isReadable = mode & 0o044 || pod.spec.securityContext?.fsGroup !== undefined;
  return file && isReadable ? { ...file, volume: volume.name } : undefined;
}

function listFiles(
  { configMap, secret, downwardAPI }: VolumeProjection,
  pod: Pod,
  objects: Objects,
): VolumeFile[] {
  if (downwardAPI)
    return (downwardAPI.items ?? []).map((item) => {
      const [, field, key = ''] = /(labels|annotations)\['(.*)'\]/.exec(item.fieldRef?.fieldPath ?? '') ?? [];
      return { ...item, text: pod.metadata[field as 'labels']?.[key], source: `the Pod’s ${field}` };
    });
  const source = configMap ?? secret;
  const object = objects.get(`/registry/${configMap ? 'configmaps' : 'secrets'}/web/${source?.name}`);
  const [plain, encoded] = configMap ? [object?.data, object?.binaryData] : [undefined, object?.data];
  const items = source?.items ?? Object.keys({ ...plain, ...encoded }).map((key) => ({ key, path: key }));
  return items.map((item) => {
    const base64 = encoded?.[item.key];
    const text = base64 === undefined ? plain?.[item.key] : atob(base64);
    return { ...item, text, source: `the ${configMap ? 'ConfigMap' : 'Secret'} ${code(source?.name)}` };
  });
}
