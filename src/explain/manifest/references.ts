/**
 * Finds the objects that a manifest's Pods refer to by name, and the likely target of a mistaken reference.
 */
import type { KubeObject } from '@one-pod/simulator/api/object.ts';
import type { FieldPlace } from './lines.ts';
import { isLikelyTypo, nameDistance } from './near-names.ts';
import type { FieldPath } from './read.ts';
import { namespaceOf, type WorkloadTemplate } from './templates.ts';

export interface PodReference {
  readonly kind: string;
  readonly name: string;
  /** The object's namespace. Unset for a cluster-scoped kind. */
  readonly namespace?: string;
  /** The keys that the Pod reads from a Secret or a ConfigMap. */
  readonly keys: readonly string[];
  /** The files in the object's volume that a `subPath` or a command mentions. */
  readonly files?: readonly string[];
  /** Whether the Pod can start without the object. */
  readonly isOptional: boolean;
  /** The containers that read the whole object, as mounted files or as environment variables. */
  readonly readers: readonly { readonly name: string; readonly as: 'files' | 'variables' }[];
  readonly place: FieldPlace;
}

interface Source {
  readonly name?: string;
  readonly secretName?: string;
  readonly key?: string;
  readonly items?: readonly { readonly key: string }[];
  readonly optional?: boolean;
}

const sourceKinds = { secret: 'Secret', configMap: 'ConfigMap' } as const;

export function referencesOf(template: WorkloadTemplate): PodReference[] {
  const { spec, namespace, containers, at } = template;
  const references: PodReference[] = [];
  const add = (kind: string, name: unknown, place: FieldPlace, rest: Partial<PodReference> = {}): void => {
    const scope = kind.endsWith('Class') ? {} : { namespace };
    if (name && typeof name === 'string')
      references.push({ kind, name, ...scope, keys: [], isOptional: false, readers: [], place, ...rest });
  };
  const account = spec.serviceAccountName ? 'serviceAccountName' : 'serviceAccount';
  if (spec[account] !== 'default') add('ServiceAccount', spec[account], at(account));
  if (!String(spec.priorityClassName).startsWith('system-'))
    add('PriorityClass', spec.priorityClassName, at('priorityClassName'));
  add('RuntimeClass', spec.runtimeClassName, at('runtimeClassName'));
  for (const [index, { name }] of (spec.imagePullSecrets ?? []).entries())
    add('Secret', name, at('imagePullSecrets', index), { isOptional: true });
  const fromTemplates = template.workload.spec?.volumeClaimTemplates?.map(({ metadata }) => metadata?.name);
  for (const [index, { name, persistentVolumeClaim: claim }] of (spec.volumes ?? []).entries())
    if (!fromTemplates?.includes(name))
      add(
        'PersistentVolumeClaim',
        claim?.claimName,
        at('volumes', index, 'persistentVolumeClaim', 'claimName'),
      );

  for (const field of ['secret', 'configMap'] as const) {
    const read = (
      source: Source | undefined,
      path: FieldPath,
      readers: PodReference['readers'],
      files: string[] = [],
    ) => {
      const { secretName, name = secretName, key, items, optional } = source ?? {};
      if (name === 'kube-root-ca.crt') return;
      const keys = key ? [key] : (items?.map((item) => item.key) ?? []);
      const place = { document: template.document, path: [...path, secretName ? 'secretName' : 'name'] };
      add(sourceKinds[field], name, place, {
        keys,
        files: items ? [] : files,
        isOptional: optional === true,
        readers,
      });
    };
    for (const { container, place } of containers) {
      for (const [index, { valueFrom }] of (container.env ?? []).entries())
        read(valueFrom?.[`${field}KeyRef`], [...place.path, 'env', index, 'valueFrom', `${field}KeyRef`], []);
      for (const [index, source] of (container.envFrom ?? []).entries())
        read(
          source[`${field}Ref`],
          [...place.path, 'envFrom', index, `${field}Ref`],
          [{ name: container.name, as: 'variables' }],
        );
    }
    for (const [index, volume] of (spec.volumes ?? []).entries()) {
      const { names, files } = usesOf(template, volume.name);
      const readers = names.map((name) => ({ name, as: 'files' as const }));
      const { path } = at('volumes', index);
      read(volume[field], [...path, field], readers, files);
      for (const [inner, source] of (volume.projected?.sources ?? []).entries())
        read(source[field], [...path, 'projected', 'sources', inner, field], readers, files);
    }
  }
  return references;
}

/** The containers that mount a volume, and the files in it that a `subPath` or a command names. */
function usesOf({ containers }: WorkloadTemplate, volume: string): { names: string[]; files: string[] } {
  const uses = containers.flatMap(({ container }) =>
    (container.volumeMounts ?? [])
      .filter(({ name }) => name === volume)
      .map((mount) => ({ container, mount })),
  );
  const files = uses.flatMap(
    ({ container: { command = [], args = [] }, mount: { subPath, mountPath = '' } }) => {
      const folder = mountPath.replace(/\/?$/, '/');
      const words = [...command, ...args].flatMap((each) => each.split(/[\s=;]+/));
      return (
        subPath ?? words.filter((word) => word.startsWith(folder)).map((word) => word.slice(folder.length))
      );
    },
  );
  return {
    names: uses.map(({ container }) => container.name),
    files: files.filter((file) => /^[\w.-]+$/.test(file)),
  };
}

export const refersTo = (
  { kind, name, namespace }: Pick<PodReference, 'kind' | 'name' | 'namespace'>,
  object: KubeObject,
): boolean =>
  object.kind === kind && object.metadata.name === name && (!namespace || namespaceOf(object) === namespace);

/**
 * Finds the object that a broken reference was probably meant for: one with a similar name, or with the same
 * name but another namespace or kind (Secret or ConfigMap). An object that's already referenced needs a
 * closer match.
 */
export function findIntendedObject(
  reference: PodReference,
  objects: readonly KubeObject[],
  all: readonly PodReference[],
): KubeObject | undefined {
  const { kind, name, namespace, place } = reference;
  const holdsData = (each: string): boolean => each === 'Secret' || each === 'ConfigMap';
  return objects.find((object) => {
    const other = String(object.metadata.name);
    const isHere = !namespace || namespaceOf(object) === namespace;
    if (object.kind !== kind && !(holdsData(kind) && holdsData(object.kind) && other === name)) return false;
    const users = all.filter((each) => refersTo(each, object));
    if (other === name) return users.length === 0 && (isHere || object.kind === kind);
    if (!isHere) return false;
    if (users.length === 0)
      return isLikelyTypo(name, other) || (nameDistance(name, other) <= 3 && sharesStart(name, other));
    // Names such as `db-1` and `db-2`, or `tls-a` and `tls-b`, are distinct objects and not typos.
    const stem = (each: string): string => each.replace(/\d+|-\w$/g, '');
    const isSibling =
      stem(name) === stem(other) ||
      users.some((each) => each.place.document === place.document && name.length === other.length);
    return nameDistance(name, other) <= 1 && !isSibling;
  });
}

/**
 * Whether one name is the other plus some letters: `app-config` and `app-configmap`, but not `app` and
 * `app-db`.
 */
const sharesStart = (a: string, b: string): boolean =>
  a.length > b.length ? sharesStart(b, a) : b.startsWith(a) && /^[a-z]+$/.test(b.slice(a.length));
