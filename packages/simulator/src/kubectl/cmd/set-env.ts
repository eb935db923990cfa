/**
 * `kubectl set env` changes the environment variables in a Pod template. Source:
 * k8s.io/kubectl/pkg/cmd/set/set_env.go.
 */

import type { Container, EnvVar } from '../../api/generated/core-v1.ts';
import type { KubeObject } from '../../api/object.ts';
import { type FlagSpecs, quote } from '../command-line/flags.ts';
import { invalidVariableName } from '../create/data-sources.ts';
import { CommandError } from '../errors/errors.ts';
import { fetchInfos, hasFileFlags, type ResourceInfo } from '../resource/builder.ts';
import { refuseAllWithSelector } from '../resource/named-object.ts';
import { changeEach, withPodSpec } from '../resource/patch-objects.ts';
import { refuseMixedForms } from '../resource/targets.ts';
import type { Session } from '../session.ts';
import { isVariableName } from './run-values.ts';
import { matchesContainer, setImageFlags, withContainers } from './set.ts';
import { listEnv } from './set-env-list.ts';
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
  refuseAllWithSelector(session);
  refuseMixedForms(resources);
  if (resources.length === 0 && !hasFileFlags(session))
    throw new CommandError(
      'one or more resources must be specified as <resource> <name> or <resource>/<name>',
    );
  if (flags.on('list') && flags.get('output'))
    throw new CommandError('--list and --output may not be specified together');
  if (flags.changed('keys') && !flags.get('from'))
    throw new CommandError('when specifying --keys, a configmap or secret must be provided with --from');
  const { set, removed } = parseVariables(session, [...flags.all('env'), ...words]);
  const prefix = flags.get('prefix');
  const all = [...set, ...(await fetchSourceVariables(session))].map((one) => ({
    ...one,
    name: prefix + one.name,
  }));
  const found = await fetchInfos(session, resources);
  const listings: [KubeObject, Container][] = [];
  await changeEach(session, found, {
    operation: 'env updated',
    failure: 'failed to patch env update to pod template: ',
    change: (info) => {
      const pattern = flags.get('containers');
      const changed = withPodSpec(info, (spec) => {
        const next = withContainers(spec, matchesContainer(pattern), (container) => {
          const before = (container['env'] ?? []) as readonly EnvVar[];
          if (!flags.on('overwrite')) refuseOverwrites(info, before, all);
          const env = updateEnv(before, { set: all, removed });
          if (flags.on('list')) listings.push([info.object, { ...container, env }]);
          return env.length === 0 && !container['env'] ? container : { ...container, env };
        });
        if (next.found === 0)
          session.stderr += `Warning: ${info.type.kind}/${info.name} does not have any containers matching ${quote(pattern)}\n`;
        return next.spec;
      });
      return flags.on('list') ? info.object : changed;
    },
  });
  for (const listing of listings) await listEnv(session, ...listing);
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
    else if (equals < 0 && word.endsWith('-')) removed.push(word.slice(0, -1));
    else if (equals < 0) throw new CommandError(`unknown environment variable: ${word}`);
    else if (isVariableName(name)) set.push({ name, value: word.slice(equals + 1) });
    else throw invalidVariableName(quote(name));
  }
  if (set.some(({ name }) => removed.includes(name)))
    throw new CommandError(
      'can not both modify and remove the same environment variable in the same command',
    );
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

/** Applies the changes to a container's variables. Existing variables keep their positions. If a name is set twice, the first value wins. */
function updateEnv(before: readonly EnvVar[], { set, removed }: Variables): EnvVar[] {
  const wanted = new Map<string, EnvVar>();
  for (const one of set) if (!wanted.has(one.name)) wanted.set(one.name, one);
  const kept = before.filter(({ name }) => !removed.includes(name)).map((one) => wanted.get(one.name) ?? one);
  const added = [...wanted.values()].filter(({ name }) => !before.some((one) => one.name === name));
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
