/** `kubectl kustomize` and `-k`: the objects that a folder's kustomization describes. Source: sigs.k8s.io/kustomize/api. */

import { toYaml } from '../../api/encoding/yaml.ts';
import type { KubeObject } from '../../api/object.ts';
import { isFolder } from '../clientcmd/missing-files.ts';
import type { FlagSpecs } from '../command-line/flags.ts';
import { contentHash } from '../create/content-hash.ts';
import { CommandError } from '../errors/errors.ts';
import { absolutePath, Files } from '../load-kubeconfig.ts';
import { parseDocuments } from '../resource/documents.ts';
import { checkKind, checkMetadata } from '../resource/manifest-checks.ts';
import type { Session } from '../session.ts';
import { generate, type ReadFile } from './generators.ts';
import {
  formatDeprecationWarnings,
  type Kustomization,
  type KustomizePatch,
  readKustomization,
} from './kustomization.ts';
import { patched } from './patches.ts';
import { updateNameReferences } from './references.ts';
import { Resource } from './resource.ts';
import { addLabels, setImages, setNames, setReplicas } from './transformers.ts';

/**
 * The flags of `kubectl kustomize`. Only `load-restrictor` and `output` have an effect. The rest are for Helm
 * charts and plugins, which aren't simulated.
 */
export const kustomizeFlags: FlagSpecs = {
  'as-current-user': { kind: 'bool' },
  'enable-alpha-plugins': { kind: 'bool' },
  'enable-helm': { kind: 'bool' },
  env: { kind: 'strings', short: 'e' },
  'helm-api-versions': { kind: 'strings' },
  'helm-command': { kind: 'string', initial: 'helm' },
  'helm-debug': { kind: 'bool' },
  'helm-kube-version': { kind: 'string' },
  'load-restrictor': { kind: 'string', initial: 'LoadRestrictionsRootOnly' },
  mount: { kind: 'strings' },
  network: { kind: 'bool' },
  'network-name': { kind: 'string', initial: 'bridge' },
  output: { kind: 'string', short: 'o' },
};

/** The kinds that are printed first, because other objects depend on them. */
const firstKinds =
  'Namespace ResourceQuota StorageClass CustomResourceDefinition ServiceAccount Role ClusterRole RoleBinding ClusterRoleBinding ConfigMap Secret Endpoints Service LimitRange PriorityClass PersistentVolume PersistentVolumeClaim Deployment StatefulSet CronJob PodDisruptionBudget'.split(
    ' ',
  );

export async function kustomize(session: Session): Promise<void> {
  const [folder = '.', ...more] = session.flags.args;
  if (more.length > 0) throw new CommandError('specify one path to kustomization.yaml');
  const restrictor = session.flags.get('load-restrictor');
  if (!/^(LoadRestrictions(RootOnly|None))?$/.test(restrictor))
    throw new CommandError(
      `illegal flag value --load-restrictor ${restrictor}; legal values: [LoadRestrictionsRootOnly LoadRestrictionsNone]`,
    );
  const text = await buildKustomization(session, folder, restrictor !== 'LoadRestrictionsNone');
  const file = session.flags.get('output');
  if (file) session.files = { [file]: text };
  else session.stdout += text;
}

/**
 * Builds a folder's kustomization, and returns the objects as YAML. With `isRestricted`, a kustomization may
 * only read files in or below its own folder.
 */
export async function buildKustomization(
  session: Session,
  folder: string,
  isRestricted = true,
): Promise<string> {
  const { environment } = session;
  refuseRemote(folder);
  if (!isFolder(session, folder) && !new Files(environment.files).has(folder))
    throw new CommandError(
      `must build at directory: not a valid directory: evalsymlink failure on '${folder}' : lstat ${absolutePath(folder)}: no such file or directory`,
    );
  const build = { session, files: new Files(environment.files), isRestricted };
  const all = accumulate(build, absolutePath(folder), []);
  for (const resource of all.filter(({ needsHash }) => needsHash))
    resource.rename({
      name: `${resource.id.name}-${contentHash({ data: '', ...resource.object, name: '' })}`,
    });
  updateNameReferences(all);
  return all
    .filter(
      ({ object }) =>
        (object.metadata.annotations?.['config.kubernetes.io/local-config'] ?? 'false') === 'false',
    )
    .sort((a, b) => rankOf(a) - rankOf(b) || (sortKeyOf(a) < sortKeyOf(b) ? -1 : 1))
    .map(({ object }) => toYaml(object))
    .join('---\n');
}

const rankOf = ({ kind }: Resource): number =>
  firstKinds.includes(kind)
    ? firstKinds.indexOf(kind)
    : firstKinds.length + Number(kind.endsWith('WebhookConfiguration'));

const sortKeyOf = ({ group, version, kind, object: { metadata } }: Resource): string =>
  `${group || '~G'}_${version}_${kind} ${metadata.namespace || '~X'}|${metadata.name}`;

function refuseRemote(name: string): void {
  if (/^(\w+:\/\/|git@|github\.com\/)/.test(name))
    throw new CommandError(
      `unable to read ${name}: this kubectl can't reach the internet. Copy the files into a folder here.`,
    );
}

interface Build {
  readonly session: Session;
  readonly files: Files;
  readonly isRestricted: boolean;
}

/**
 * Collects and transforms the objects of one folder's kustomization, recursively.
 * @param ancestors the folders that led here, to detect cycles
 * @param inherited for a Component, its parent's objects, which it adds to and changes
 */
function accumulate(
  build: Build,
  folder: string,
  ancestors: readonly string[],
  inherited?: readonly Resource[],
): Resource[] {
  if (ancestors.includes(folder))
    throw new CommandError(`cycle detected: candidate root '${folder}' contains visited root '${folder}'`);
  const { session, files, isRestricted } = build;
  const kustomization = readKustomization(files, folder);
  const { kind, resources = [], bases = [], components = [], generatorOptions = {} } = kustomization;
  if (ancestors.length > 0 && (kind === 'Component') !== (inherited !== undefined))
    throw new CommandError(`expected kind ${inherited ? '' : '!= '}'Component' for path '${folder}'`);
  const warnings = formatDeprecationWarnings(kustomization);
  if (!session.stderr.includes(warnings)) session.stderr += warnings;
  const read = (name: string): string => {
    refuseRemote(name);
    const path = absolutePath(name, folder);
    if (isRestricted && !path.startsWith(`${folder}/`))
      throw new CommandError(`security; file '${path}' is not in or below '${folder}'`);
    return files.read(path);
  };
  let all = [...(inherited ?? [])];
  for (const name of [...resources, ...bases]) {
    const path = absolutePath(name, folder);
    if (isFolder(session, path)) all.push(...accumulate(build, path, [...ancestors, folder]));
    else all.push(...resourcesIn(name, read(name)));
    refuseDuplicates(all);
  }
  for (const each of kustomization.configMapGenerator ?? [])
    generate(all, 'ConfigMap', each, generatorOptions, read);
  for (const each of kustomization.secretGenerator ?? [])
    generate(all, 'Secret', each, generatorOptions, read);
  for (const name of components) {
    refuseRemote(name);
    all = accumulate(build, absolutePath(name, folder), [...ancestors, folder], all);
  }
  return runTransformers(all, kustomization, read);
}

function runTransformers(resources: Resource[], kustomization: Kustomization, read: ReadFile): Resource[] {
  const { patchesStrategicMerge = [], patches = [], patchesJson6902 = [], images = [] } = kustomization;
  let all = resources;
  const apply = (entry: KustomizePatch): void => {
    const { path = '', patch = read(path) } = entry;
    for (const value of documentsIn(path, patch)) all = patched(all, value, entry);
  };
  for (const text of patchesStrategicMerge) apply(/:\s/.test(text) ? { patch: text } : { path: text });
  for (const entry of patches) apply(entry);
  for (const resource of all) {
    setNames(resource, kustomization);
    addLabels(resource, kustomization);
  }
  for (const entry of patchesJson6902) apply(entry);
  setReplicas(all, kustomization);
  for (const { kind, object } of all) if (kind !== 'CustomResourceDefinition') setImages(object, images);
  refuseDuplicates(all);
  return all;
}

const documentsIn = (name: string, text: string): unknown[] =>
  [...parseDocuments(name, text)].filter((value) => value !== null);

function resourcesIn(name: string, text: string): Resource[] {
  const itemsOf = (value: unknown): unknown[] => {
    const { kind, items } = (value ?? {}) as { kind?: unknown; items?: unknown };
    return String(kind).endsWith('List') && Array.isArray(items) ? items.flatMap(itemsOf) : [value];
  };
  return documentsIn(name, text)
    .flatMap(itemsOf)
    .map((value) => {
      checkKind(name, value, true);
      checkMetadata(name, value);
      const object = value as KubeObject;
      if (!object.metadata?.name) throw new CommandError(`missing metadata.name in an object of ${name}`);
      return new Resource(object);
    });
}

function refuseDuplicates(all: readonly Resource[]): void {
  const seen = new Set<string>();
  for (const resource of all) {
    const key = JSON.stringify([resource.object.apiVersion, resource.kind, resource.id]);
    if (seen.has(key))
      throw new CommandError(`may not add resource with an already registered id: ${resource}`);
    seen.add(key);
  }
}
