/**
 * `kubectl set env` changes the environment variables in a Pod template. Source:
 * k8s.io/kubectl/pkg/cmd/set/set_env.go.
 */

import { fromBase64, textOrBytes } from '../../api/encoding/base64-text.ts';
import type { ConfigMap, EnvVar } from '../../api/generated/core-v1.ts';
import type { KubeObject } from '../../api/object.ts';
import { ownValue } from '../../api/own-value.ts';
import { type FlagSpecs, quote } from '../command-line/flags.ts';
import { invalidVariableName } from '../create/data-sources.ts';
import { CommandError } from '../errors/errors.ts';
import { fetchInfos, hasFileFlags, type ResourceInfo } from '../resource/builder.ts';
import { changeEach, withPodSpec } from '../resource/patch-objects.ts';
import { refuseMixedForms } from '../resource/targets.ts';
import { accept } from '../rest/media-types.ts';
import type { Session } from '../session.ts';
import { sendGet } from './requests.ts';
import { isVariableName } from './run-values.ts';
import { matchesContainer, setImageFlags, withContainers } from './set.ts';
import { listFlag } from './shared-flags.ts';

export const setEnvFlags: FlagSpecs = {
  ...setImageFlags,
  containers: { kind: 'string', short: 'c', initial: '*' },
  env: { kind: 'strings', short: 'e' },
  from: { kind: 'string' },
  keys: { kind: 'strings' },
  list: { kind: 'bool' },
  overwrite: { kind: 'bool', initial: 'true' },
  prefix: { kind: 'string' },
  resolve: { kind: 'bool' },
};

interface Variables {
  readonly set: readonly EnvVar[];
  readonly removed: readonly string[];
}

export async function setEnv(session: Session): Promise<void> {
  const { flags } = session;
  const isVariable = (word: string): boolean => /^.+=/s.test(word) || word.endsWith('-');
  const first = flags.args.findIndex(isVariable);
  const resources = first < 0 ? flags.args : flags.args.slice(0, first);
  const words = first < 0 ? [] : flags.args.slice(first);
  if (!words.every(isVariable))
    throw new CommandError(
      `all resources must be specified before environment changes: ${flags.args.join(' ')}`,
    );
  refuseMixedForms(resources);
  if (resources.length === 0 && !hasFileFlags(session))
    throw new CommandError(
      'one or more resources must be specified as <resource> <name> or <resource>/<name>',
    );
  if (flags.changed('keys') && !flags.get('from'))
    throw new CommandError('when specifying --keys, a configmap or secret must be provided with --from');
  const { set, removed } = parseVariables(session, [...flags.all('env'), ...words]);
  const prefix = flags.get('prefix');
  const all = [...set, ...(await fetchSourceVariables(session))].map((one) => ({
    ...one,
    name: prefix + one.name,
  }));
  const found = await fetchInfos(session, resources);
  const listings: [KubeObject, container: string, env: readonly EnvVar[]][] = [];
  await changeEach(session, found, {
    operation: 'env updated',
    failure: 'failed to patch env update to pod template: ',
    change: (info) => {
      const changed = withPodSpec(
        info,
        (spec) =>
          withContainers(spec, matchesContainer(flags.get('containers')), (container) => {
            const before = (container['env'] ?? []) as readonly EnvVar[];
            if (!flags.on('overwrite')) refuseOverwrites(info, before, all);
            const env = updateEnv(before, { set: all, removed });
            if (flags.on('list')) listings.push([info.object, container.name, env]);
            return env.length === 0 && !container['env'] ? container : { ...container, env };
          }).spec,
      );
      return flags.on('list') ? info.object : changed;
    },
  });
  for (const listing of listings) await list(session, ...listing);
}

/**
 * Parses the arguments: `KEY=VALUE` sets a variable, `KEY-` removes it, and `-` reads variables from stdin.
 */
function parseVariables({ environment }: Session, words: readonly string[]): Variables {
  const set: EnvVar[] = [];
  const removed: string[] = [];
  for (const word of words) {
    const equals = word.indexOf('=');
    const name = word.slice(0, equals);
    if (word === '-') set.push(...parseEnvFile(environment.stdin ?? ''));
    else if (equals < 0) removed.push(word.slice(0, -1));
    else if (isVariableName(name)) set.push({ name, value: word.slice(equals + 1) });
    else throw invalidVariableName(quote(name));
  }
  return { set, removed };
}

const parseEnvFile = (text: string): EnvVar[] =>
  text
    .replace(/^\ufeff/, '')
    .split(/\r?\n/)
    .flatMap((line) => {
      const [, name, value = ''] = /^([^=]+)=(.*)$/.exec(line.replace(/#.*/, '')) ?? [];
      return name === undefined ? [] : [{ name, value }];
    });

/** A variable for each key of the ConfigMap or Secret that `--from` names. */
async function fetchSourceVariables(session: Session): Promise<EnvVar[]> {
  const { flags } = session;
  const from = flags.get('from');
  if (!from) return [];
  const wanted = listFlag(flags, 'keys');
  const { infos, errors } = await fetchInfos(session, [from]);
  if (errors[0]) throw errors[0];
  return infos.flatMap(({ type, name, object }) => {
    const reference = { ConfigMap: 'configMapKeyRef', Secret: 'secretKeyRef' }[type.kind];
    if (!reference) throw new CommandError('unsupported resource specified in --from');
    const { data = {} } = object as KubeObject & { readonly data?: object };
    return Object.keys(data)
      .filter((key) => wanted.length === 0 || wanted.includes(key))
      .sort()
      .map((key) => {
        const variable = key.replace(/[^a-zA-Z0-9_]/g, '_').toUpperCase();
        if (variable !== key) session.stderr += `Warning: key ${key} transferred to ${variable}\n`;
        return { name: variable, valueFrom: { [reference]: { name, key } } };
      });
  });
}

/** Applies the changes to a container's variables. Existing variables keep their positions. */
function updateEnv(before: readonly EnvVar[], { set, removed }: Variables): EnvVar[] {
  const newest = new Map(set.map((one) => [one.name, one]));
  const kept = before.filter(({ name }) => !removed.includes(name)).map((one) => newest.get(one.name) ?? one);
  const added = [...newest.values()].filter(({ name }) => !before.some((one) => one.name === name));
  return [...kept, ...added.filter(({ name }) => !removed.includes(name))];
}

function refuseOverwrites(info: ResourceInfo, before: readonly EnvVar[], set: readonly EnvVar[]): void {
  for (const { name, value } of set) {
    const current = before.find((one) => one.name === name);
    if (current && current.value !== value)
      throw new CommandError(
        `${info.type.plural}/${info.name} '${name}' already has a value (${current.value}), and --overwrite is false`,
      );
  }
}

async function list(session: Session, object: KubeObject, container: string, env: readonly EnvVar[]) {
  session.stdout += `# ${object.kind} ${object.metadata.name}, container ${container}\n`;
  for (const { name, value = '', valueFrom } of env) {
    const found =
      valueFrom && session.flags.on('resolve') ? await resolve(session, object, valueFrom) : undefined;
    session.stdout +=
      valueFrom && found === undefined
        ? `# ${name} from ${describeSource(valueFrom)}\n`
        : `${name}=${found ?? value}\n`;
  }
}

/** Looks up a `valueFrom` for `--resolve`, in a ConfigMap, a Secret or the object's metadata. */
async function resolve(session: Session, { metadata }: KubeObject, from: NonNullable<EnvVar['valueFrom']>) {
  const { configMapKeyRef, secretKeyRef, fieldRef } = from;
  const field = (['name', 'namespace', 'uid'] as const).find(
    (name) => fieldRef?.fieldPath === `metadata.${name}`,
  );
  const reference = configMapKeyRef ?? secretKeyRef;
  if (!reference) return field && metadata[field];
  const path = `/api/v1/namespaces/${metadata.namespace}/${secretKeyRef ? 'secrets' : 'configmaps'}/${reference.name}`;
  const { data } = await sendGet<ConfigMap>(session, path, { accept: accept.protobuf });
  const value = ownValue(data ?? {}, reference.key);
  return value && secretKeyRef ? textOrBytes(fromBase64(value)) : value;
}

function describeSource(from: NonNullable<EnvVar['valueFrom']>): string {
  const { configMapKeyRef, secretKeyRef, fieldRef, resourceFieldRef } = from;
  if (configMapKeyRef) return `configmap ${configMapKeyRef.name}, key ${configMapKeyRef.key}`;
  if (secretKeyRef) return `secret ${secretKeyRef.name}, key ${secretKeyRef.key}`;
  if (fieldRef) return `field path ${fieldRef.fieldPath}`;
  if (!resourceFieldRef) return 'invalid valueFrom';
  const { containerName, resource } = resourceFieldRef;
  return `resource field ${containerName ? `${containerName}/` : ''}${resource}`;
}
