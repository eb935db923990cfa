/** `configMapGenerator` and `secretGenerator`. Source: sigs.k8s.io/kustomize/api/internal/generators. */

import { base64 } from '../../api/encoding/base64.ts';
import type { KubeObject } from '../../api/object.ts';
import { applyMergePatch } from '../../api/patch/json-patch.ts';
import { parseLiteralSource } from '../create/data-sources.ts';
import { CommandError } from '../errors/errors.ts';
import type { DataGenerator, GeneratorOptions } from './kustomization.ts';
import { Resource } from './resource.ts';

export type ReadFile = (name: string) => string;

/**
 * Adds the generated object to `all`. Depending on `behavior`, it can merge with or replace an object of the
 * same name.
 */
export function generate(
  all: Resource[],
  kind: string,
  generator: DataGenerator,
  common: GeneratorOptions,
  read: ReadFile,
): void {
  const { name, namespace, type = 'Opaque', behavior = 'create', options = {} } = generator;
  if (!name) throw new CommandError(`a ${kind.toLowerCase()} must have a name`);
  const { labels, annotations } = applyMergePatch(common, options) as GeneratorOptions;
  const data = dataOf(generator, read).map(([key, text]) => [key, kind === 'Secret' ? base64(text) : text]);
  const generated = new Resource({
    apiVersion: 'v1',
    kind,
    metadata: {
      name,
      ...(namespace && { namespace }),
      ...(labels && { labels }),
      ...(annotations && { annotations }),
    },
    ...((data.length > 0 || kind === 'Secret') && { data: Object.fromEntries(data) }),
    ...(kind === 'Secret' && { type }),
    ...((common.immutable || options.immutable) && { immutable: true }),
  } as KubeObject);
  generated.needsHash = !common.disableNameSuffixHash && !options.disableNameSuffixHash;
  const [before, another] = all.filter((resource) => resource.isNamedBy(generated.object));
  if (another) throw new CommandError(`found multiple objects that could accept merge of ${generated}`);
  if (!before === (behavior === 'merge' || behavior === 'replace'))
    throw new CommandError(
      `${kind} ${name} ${before ? 'exists; behavior must be merge or replace' : 'does not exist; cannot merge or replace'}`,
    );
  if (!before) {
    all.push(generated);
    return;
  }
  const { metadata, data: dataBefore } = before.object as KubeObject & { readonly data?: object };
  const preserved = { metadata, ...(behavior === 'merge' && dataBefore && { data: dataBefore }) };
  before.object = applyMergePatch(preserved, generated.object) as KubeObject;
  Object.assign(
    before.object.metadata,
    { name: metadata.name },
    metadata.namespace && { namespace: metadata.namespace },
  );
  before.needsHash &&= generated.needsHash;
}

function dataOf(generator: DataGenerator, read: ReadFile): [string, string][] {
  const { name, literals = [], files = [], env, envs = [] } = generator;
  const entries = [
    ...[...envs, ...(env ? [env] : [])]
      .flatMap((file) => read(file).split(/\r?\n/))
      .map((line) => line.trimStart())
      .filter((line) => /^[^#]/.test(line))
      .map((line) => parseLiteralSource(line.includes('=') ? line : `${line}=`)),
    ...literals.map((literal) => parseLiteralSource(literal.replace(/^([^=]*=)(["'])(.*)\2$/s, '$1$3'))),
    ...files.map((source): [string, string] => [
      source.replace(/=.*/, '').replace(/.*\//, ''),
      read(source.replace(/.*=/, '')),
    ]),
  ];
  const repeated = entries.find(([key], at) => entries.findIndex(([other]) => other === key) < at);
  if (repeated) throw new CommandError(`configmap ${name} illegally repeats the key \`${repeated[0]}\``);
  return entries;
}
