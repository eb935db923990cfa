/** Reads the arguments that name a command's objects, such as `pods nginx` or `pod/nginx`. */

import { CommandError } from '../errors/errors.ts';
import type { Session } from '../session.ts';
import { DISCOVERY_ATTEMPTS, discoverTypes, withTypes } from './discovery.ts';
import {
  findType,
  type ResourceTarget,
  type ResourceType,
  type ResourceTypes,
  resourceTypes,
} from './resources.ts';

/** Warns about the short name `ev`, which two built-in resource types share. */
export function warnIfAmbiguous(session: Session, word: string): void {
  if (/^ev(\/|$)/.test(word))
    session.stderr +=
      'Warning: short name "ev" could also match lower priority resource events.events.k8s.io\n';
}

/** Turns arguments such as `pods nginx` into targets: the objects that the command should act on. */
export async function resolveTargets(
  session: Session,
  args: readonly string[],
  attempts?: number,
): Promise<ResourceTarget[]> {
  if (args.length === 0) return [];
  warnIfAmbiguous(session, args[0] ?? '');
  // In a name like `leases.coordination.k8s.io`, kubectl mistakes `coordination` for a version like `v1`.
  // kubectl knows no such version, so it fetches the server's resource types again.
  if (/^[^./]+\.(?!v\d)[^./]+\.[^/]/.test(args[0] ?? '')) await discoverTypes(session, DISCOVERY_ATTEMPTS);
  return withTypes(
    session,
    (types) => parseTargets(args, types),
    attempts ?? (args[0]?.includes('/') ? DISCOVERY_ATTEMPTS : DISCOVERY_ATTEMPTS + 1),
  );
}

/** The resource types that `kubectl get all` lists, in order. */
const typesInAllCategory =
  'pods replicationcontrollers services daemonsets deployments replicasets statefulsets horizontalpodautoscalers cronjobs jobs'.split(
    ' ',
  );

function expandCategory(word: string, types: ResourceTypes): readonly string[] {
  const members = types
    .filter(({ categories }) => categories?.includes(word))
    .map(({ plural, group }) => `${plural}.${group}`);
  if (members.length > 0) return members;
  return word === 'all' ? typesInAllCategory : [word];
}

const findTypes = (word: string, types: ResourceTypes): ResourceType[] => [
  ...new Set(
    word
      .split(',')
      .flatMap((part) => (word ? expandCategory(part, types) : []))
      .map((part) => findType(part, types)),
  ),
];

function parseTargets(args: readonly string[], types: ResourceTypes = resourceTypes): ResourceTarget[] {
  const [first = '', ...names] = args;
  // `pod,svc nginx` is short for `pod/nginx svc/nginx`.
  const words = [...new Set(first.split(','))];
  if (words.length > 1 && names.length > 0)
    return words
      .flatMap((word) => names.map((name) => split(`${word}/${name}`)))
      .map(([word, name]) => ({ type: findType(word, types), name }));
  refuseMixedForms(args);
  if (args.some((arg) => arg.includes('/')))
    return args.map(split).map(([word, name]) => ({ type: findType(word, types), name }));
  if (names.length > 0 && expandCategory(first, types).length > 1)
    throw new CommandError('you must specify only one resource');
  return findTypes(first, types).flatMap((resourceType) =>
    names.length > 0 ? names.map((name) => ({ type: resourceType, name })) : [{ type: resourceType }],
  );
}

/** Adds the type to each name, for verbs that only handle one type: `node-1` becomes `nodes/node-1`. */
export const withTypePrefix = (plural: string, words: readonly string[]): string[] =>
  words.map((word) => (word.includes('/') ? word : `${plural}/${word}`));

/** Throws a CommandError if some arguments have the form `TYPE/NAME` and others don't. */
export function refuseMixedForms(args: readonly string[]): void {
  if (new Set(args.map((arg) => arg.includes('/'))).size > 1)
    throw new CommandError(
      "there is no need to specify a resource type as a separate argument when passing arguments in resource/name form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'",
    );
}

function split(arg: string): [resource: string, name: string] {
  const parts = arg.split('/');
  const [resource = '', name = ''] = parts;
  if (parts.length !== 2)
    throw new CommandError('arguments in resource/name form may not have more than one slash');
  if (!resource || !name || resource.includes(',')) {
    throw new CommandError('arguments in resource/name form must have a single resource and name');
  }
  return [resource, name];
}
