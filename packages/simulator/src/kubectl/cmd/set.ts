/**
 * `kubectl set image`, `resources`, `serviceaccount`, `selector` and `subject`.
 * Source: k8s.io/kubectl/pkg/cmd/set.
 */

import { compareQuantities, isQuantity } from '../../api/quantities.ts';
import type { Subject } from '../../api/types/rbac-v1.ts';
import type { FlagSpecs } from '../command-line/flags.ts';
import { parsePairs } from '../command-line/pairs.ts';
import { splitResourcesAndPairs } from '../command-line/resources-and-pairs.ts';
import { formatExpressions, toLabelSelector } from '../command-line/selector-flags.ts';
import { CommandError } from '../errors/errors.ts';
import { writingFlags } from '../printers/reporting.ts';
import { fetchInfos, fileFlags, hasFileFlags, MISSING_RESOURCE_MESSAGE } from '../resource/builder.ts';
import { refuseAllWithSelector } from '../resource/named-object.ts';
import { changeEach, updateAtPath, withPodSpec } from '../resource/patch-objects.ts';
import type { Session } from '../session.ts';
import type { Json, StringMap } from './records.ts';
import { withoutFlags } from './shared-flags.ts';

const commonFlags: FlagSpecs = {
  ...writingFlags('kubectl-set'),
  ...fileFlags,
  all: { kind: 'bool' },
  local: { kind: 'bool' },
  selector: { kind: 'string', short: 'l' },
};

type Container = Json & { readonly name: string };

/** Changes the containers of a Pod spec that `matches` picks. `found` is how many there were. */
export function withContainers(
  spec: Json,
  matches: (name: string) => boolean,
  change: (container: Container) => Container,
): { spec: Json; found: number } {
  let found = 0;
  const changed = (list: unknown): unknown =>
    (list as readonly Container[]).map((container) => {
      if (!matches(container.name)) return container;
      found++;
      return change(container);
    });
  const lists = ['initContainers', 'containers'].filter((key) => Array.isArray(spec[key]));
  return { spec: { ...spec, ...Object.fromEntries(lists.map((key) => [key, changed(spec[key])])) }, found };
}

/** Creates a test for container names. In the pattern, `*` matches any text. */
export function matchesContainer(pattern: string): (name: string) => boolean {
  const parts = pattern.split('*').map((part) => part.replace(/[^\w-]/g, '\\$&'));
  return (name) => new RegExp(`^${parts.join('.*')}$`).test(name);
}

export const setImageFlags = commonFlags;

export async function setImage(session: Session): Promise<void> {
  const { resources, pairs } = splitResourcesAndPairs(session.flags.args, 'image');
  const { changes } = parsePairs(pairs, 'image', false);
  const images = Object.entries(changes);
  refuseAllWithSelector(session);
  if (resources.length === 0 && !hasFileFlags(session)) throw new CommandError(MISSING_RESOURCE_MESSAGE);
  const found = await fetchInfos(session, resources);
  if (images.length === 0) throw new CommandError('at least one image update is required');
  if (images.length > 1 && '*' in changes)
    throw new CommandError(
      'all containers are already specified by *, but saw more than one container_name=container_image pairs',
    );
  await changeEach(session, found, {
    operation: 'image updated',
    failure: 'failed to patch image update to pod template: ',
    change: (info) =>
      withPodSpec(info, (spec) =>
        images.reduce((current, [name, image]) => {
          const matches = (each: string) => name === '*' || each === name;
          const next = withContainers(current, matches, (container) => ({ ...container, image }));
          if (next.found === 0)
            found.errors.push(new CommandError(`error: unable to find container named "${name}"`));
          return next.spec;
        }, spec),
      ),
  });
}

export const setResourcesFlags: FlagSpecs = {
  ...commonFlags,
  containers: { kind: 'string', short: 'c', initial: '*' },
  limits: { kind: 'string' },
  requests: { kind: 'string' },
};

export async function setResources(session: Session): Promise<void> {
  const { flags } = session;
  refuseAllWithSelector(session);
  const found = await fetchInfos(session, flags.args);
  const [limits, requests] = ['limits', 'requests'].map((name) => parseResourceList(flags.get(name)));
  if (!flags.get('limits') && !flags.get('requests'))
    throw new CommandError(
      'you must specify an update to requests or limits (in the form of --requests/--limits)',
    );
  await changeEach(session, found, {
    operation: 'resource requirements updated',
    failure: 'failed to patch resources update to pod template ',
    change: (info) =>
      withPodSpec(info, (spec) => {
        const pattern = flags.get('containers');
        const next = withContainers(spec, matchesContainer(pattern), (container) => {
          const before = (container['resources'] ?? {}) as Readonly<Record<string, Json>>;
          const resources = {
            ...before,
            ...(limits && { limits: { ...before['limits'], ...limits } }),
            ...(requests && { requests: { ...before['requests'], ...requests } }),
          };
          return { ...container, resources };
        });
        if (next.found === 0) throw new CommandError(`error: unable to find container named ${pattern}`);
        return next.spec;
      }),
  });
}

/**
 * Parses a list such as `cpu=100m,memory=256Mi`. Returns undefined for ''. Source:
 * pkg/generate/versioned/run.go, `populateResourceListV1`.
 */
export function parseResourceList(spec: string): StringMap | undefined {
  if (spec === '') return undefined;
  return Object.fromEntries(
    spec.split(',').map((part) => {
      const [name = '', amount, ...more] = part.split('=');
      if (amount === undefined || more.length > 0)
        throw new CommandError(`Invalid argument syntax ${part}, expected <resource>=<value>`);
      if (!isQuantity(amount))
        throw new CommandError(
          "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'",
        );
      return [name, compareQuantities(amount, '0') === 0 ? '0' : amount];
    }),
  );
}

export const setServiceAccountFlags: FlagSpecs = withoutFlags(commonFlags, 'selector');

export async function setServiceAccount(session: Session): Promise<void> {
  const words = session.flags.args;
  const name = words.at(-1);
  if (name === undefined) throw new CommandError('serviceaccount is required');
  await changeEach(session, await fetchInfos(session, words.slice(0, -1)), {
    operation: 'serviceaccount updated',
    failure: 'failed to patch ServiceAccountName ',
    change: (info) => withPodSpec(info, (spec) => ({ ...spec, serviceAccountName: name })),
  });
}

export const setSelectorFlags: FlagSpecs = {
  ...withoutFlags(commonFlags, 'kustomize', 'selector'),
  recursive: { kind: 'bool', short: 'R', initial: 'true' },
  'resource-version': { kind: 'string' },
};

export async function setSelector(session: Session): Promise<void> {
  const words = session.flags.args;
  const text = words.at(-1);
  if (text === undefined) throw new CommandError('one selector is required');
  const { matchLabels, matchExpressions } = toLabelSelector(text);
  await changeEach(session, await fetchInfos(session, words.slice(0, -1)), {
    operation: 'selector updated',
    sendsEmptyPatch: true,
    resourceVersion: session.flags.get('resource-version'),
    change: ({ type, object }) => {
      if (type.kind !== 'Service')
        throw new CommandError('setting a selector is only supported for Services');
      if (matchExpressions.length > 0)
        throw new CommandError(
          `match expression ${formatExpressions(matchExpressions)} not supported on this object`,
        );
      return updateAtPath(object as unknown as Json, ['spec', 'selector'], () => matchLabels) as never;
    },
  });
}

export const setSubjectFlags: FlagSpecs = {
  ...commonFlags,
  group: { kind: 'strings' },
  serviceaccount: { kind: 'strings' },
  user: { kind: 'strings' },
};

export async function setSubject(session: Session): Promise<void> {
  const { flags, namespace } = session;
  refuseAllWithSelector(session);
  const subjects = subjectsOf(session, namespace);
  const found = await fetchInfos(session, flags.args);
  if (subjects.length === 0)
    throw new CommandError('you must specify at least one value of user, group or serviceaccount');
  await changeEach(session, found, {
    operation: 'subjects updated',
    failure: 'failed to patch subjects to rolebinding: ',
    change: ({ type, object }) => {
      if (!['RoleBinding', 'ClusterRoleBinding'].includes(type.kind))
        throw new CommandError('setting subjects is only supported for RoleBinding/ClusterRoleBinding');
      const { subjects: before = [] } = object as { subjects?: readonly Subject[] };
      const isThere = (one: Subject): boolean =>
        before.some(
          (old) => old.kind === one.kind && old.name === one.name && old.namespace === one.namespace,
        );
      return { ...object, subjects: [...before, ...subjects.filter((one) => !isThere(one))] } as never;
    },
  });
}

/** The subjects that `--user`, `--group` and `--serviceaccount` name. */
function subjectsOf({ flags }: Session, namespace: string): Subject[] {
  const names = (flag: string): string[] => [...new Set(flags.all(flag))].sort();
  const apiGroup = 'rbac.authorization.k8s.io';
  return [
    ...names('user').map((name): Subject => ({ kind: 'User', apiGroup, name })),
    ...names('group').map((name): Subject => ({ kind: 'Group', apiGroup, name })),
    ...names('serviceaccount').map((text): Subject => {
      const [of = '', name, ...more] = text.split(':');
      if (!name || more.length > 0) throw new CommandError('serviceaccount must be <namespace>:<name>');
      return { kind: 'ServiceAccount', namespace: of || namespace, name };
    }),
  ];
}
