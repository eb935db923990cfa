/** `kubectl kustomize` and `-k`: the objects that a folder's kustomization describes. Source: sigs.k8s.io/kustomize/api. */

import { base64 } from '../../api/base64.ts';
import { applyMergePatch } from '../../api/json-patch.ts';
import type { KubeObject } from '../../api/object.ts';
import { PatchError } from '../../api/patch-error.ts';
import { patchSchema } from '../../api/patch-schema.ts';
import { applyStrategicMergePatch } from '../../api/strategic-merge.ts';
import { toYaml } from '../../api/yaml.ts';
import { absolute, Files } from '../clientcmd/loader.ts';
import { isFolder } from '../clientcmd/missing-files.ts';
import { inEnvironmentFile, inLiteral } from '../data-sources.ts';
import { valuesOf } from '../documents.ts';
import { CommandError } from '../errors.ts';
import type { FlagSpecs } from '../flags.ts';
import { jsonPatched } from '../json-patched.ts';
import { checkKind, checkMetadata } from '../manifest-checks.ts';
import type { Session } from '../session.ts';
import { type DataGenerator, type KustomizePatch, readKustomization } from './kustomization.ts';
import { type Built, renamed, transformed } from './transformers.ts';

/** These only matter to Helm charts and plugins, which a kustomization can't use here. */
const switches = 'as-current-user enable-alpha-plugins enable-helm helm-debug network'.split(' ');
const settings =
  'env helm-api-versions helm-command helm-kube-version load-restrictor mount network-name'.split(' ');

export const kustomizeFlags: FlagSpecs = {
  ...Object.fromEntries(switches.map((name) => [name, { kind: 'bool' }])),
  ...Object.fromEntries(settings.map((name) => [name, { kind: 'string' }])),
  output: { kind: 'string', short: 'o' },
};

/** What others depend on comes first. */
const firstKinds =
  'Namespace ResourceQuota StorageClass CustomResourceDefinition ServiceAccount Role ClusterRole RoleBinding ClusterRoleBinding ConfigMap Secret Endpoints Service LimitRange PriorityClass PersistentVolume PersistentVolumeClaim Deployment StatefulSet CronJob PodDisruptionBudget'.split(
    ' ',
  );

export async function kustomize(session: Session): Promise<void> {
  const [folder = '.', ...more] = session.flags.args;
  if (more.length > 0) throw new CommandError('specify one path to kustomization.yaml');
  const [text, file] = [await kustomized(session, folder), session.flags.get('output')];
  if (file) session.files = { [file]: text };
  else session.stdout += text;
}

export async function kustomized(session: Session, folder: string): Promise<string> {
  const { environment } = session;
  if (!isFolder(session, folder) && !new Files(environment.files).has(folder))
    throw new CommandError(
      `must build at directory: not a valid directory: evalsymlink failure on '${folder}' : lstat ${absolute(folder)}: no such file or directory`,
    );
  const objects = renamed(
    await environment.sim.complete(() => build(new Files(environment.files), absolute(folder), [])),
  );
  const rank = ({ kind }: KubeObject): number =>
    firstKinds.includes(kind)
      ? firstKinds.indexOf(kind)
      : firstKinds.length + Number(kind.endsWith('WebhookConfiguration'));
  const id = ({ apiVersion, kind, metadata }: KubeObject): string =>
    [apiVersion, kind, metadata.namespace, metadata.name].join();
  return objects
    .sort((a, b) => rank(a) - rank(b) || (id(a) < id(b) ? -1 : 1))
    .map(toYaml)
    .join('---\n');
}

function build(files: Files, folder: string, above: readonly string[]): Built[] {
  if (above.includes(folder))
    throw new CommandError(`cycle detected: candidate root '${folder}' contains visited root '${folder}'`);
  const kustomization = readKustomization(files, folder);
  const {
    resources = [],
    configMapGenerator = [],
    secretGenerator = [],
    generatorOptions,
    patches = [],
  } = kustomization;
  const read = (name: string): string => files.read(absolute(name, folder));
  let all = resources.flatMap((name): Built[] => {
    if (!/\.(ya?ml|json)$/.test(name)) return build(files, absolute(name, folder), [...above, folder]);
    return documentsIn(name, read(name)).map((value) => {
      checkKind(name, value, true);
      checkMetadata(name, value);
      const object = value as KubeObject;
      if (!object.metadata?.name) throw new CommandError(`missing metadata.name in an object of ${name}`);
      return { object, name: object.metadata.name };
    });
  });
  for (const [kind, generators] of [
    ['ConfigMap', configMapGenerator],
    ['Secret', secretGenerator],
  ] as const)
    for (const generator of generators)
      all = withGenerated(
        all,
        kind,
        { ...generator, options: { ...generatorOptions, ...generator.options } },
        read,
      );
  for (const { path = '', patch = read(path), target } of patches)
    for (const value of documentsIn(path, patch)) all = patched(all, value as KubeObject, target);
  return all.map((built) => transformed(built, kustomization));
}

const documentsIn = (name: string, text: string): unknown[] =>
  [...valuesOf(name, text)].filter((value) => value !== null);

function withGenerated(
  all: readonly Built[],
  kind: string,
  generator: DataGenerator,
  read: (name: string) => string,
): Built[] {
  const {
    name = '',
    type = 'Opaque',
    behavior = 'create',
    literals = [],
    files = [],
    envs = [],
    options = {},
  } = generator;
  const { disableNameSuffixHash, ...metadata } = options;
  const entries = [
    ...envs.flatMap((file) => inEnvironmentFile(read(file))),
    ...literals.map((literal) => inLiteral(literal.replace(/=(["'])(.*)\1$/s, '=$2'))),
    ...files.map((source): [string, string] => [
      source.replace(/=.*/, '').replace(/.*\//, ''),
      read(source.replace(/.*=/, '')),
    ]),
  ];
  const data = Object.fromEntries(
    entries.map(([key, text]) => [key, kind === 'Secret' ? base64(text) : text]),
  );
  const before = all.find(({ object }) => object.kind === kind && object.metadata.name === name);
  if (!before !== (behavior === 'create'))
    throw new CommandError(
      `${kind} ${name} ${before ? 'exists; behavior must be merge or replace' : 'does not exist; cannot merge or replace'}`,
    );
  const base = behavior === 'merge' ? before?.object : { ...before?.object, data: {} };
  const object = applyMergePatch(base, {
    apiVersion: 'v1',
    kind,
    metadata: { name, ...metadata },
    data,
    ...(kind === 'Secret' && { type }),
  }) as KubeObject;
  return [
    ...all.filter((built) => built !== before),
    { name, needsHash: !disableNameSuffixHash, ...before, object },
  ];
}

/** A list is a JSON patch. Anything else is a strategic merge patch, which names its own target. */
function patched(
  all: readonly Built[],
  patch: KubeObject & { readonly $patch?: string },
  target: KustomizePatch['target'],
): Built[] {
  const { kind, name } = target ?? { kind: String(patch.kind), name: String(patch.metadata?.name) };
  const isMeant = (built: Built): boolean =>
    (!kind || built.object.kind === kind) &&
    (!name || [built.name, built.object.metadata.name].includes(name));
  if (!target && !all.some(isMeant))
    throw new CommandError(`no resource matches strategic merge patch "${kind}/${name}"`);
  return all.flatMap((built) => {
    if (!isMeant(built)) return built;
    if (patch.$patch === 'delete') return [];
    const { apiVersion, kind: own, metadata } = built.object;
    try {
      const changed = Array.isArray(patch)
        ? jsonPatched(built.object, patch)
        : applyStrategicMergePatch(
            built.object,
            patch,
            patchSchema(apiVersion.replace(/\/?[^/]*$/, ''), own),
          );
      return {
        ...built,
        object: applyMergePatch(changed, {
          apiVersion,
          kind: own,
          metadata: { name: metadata.name },
        }) as KubeObject,
      };
    } catch (error) {
      throw error instanceof PatchError ? new CommandError(error.message) : error;
    }
  });
}
