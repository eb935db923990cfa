/**
 * Fetches the objects that a command acts on, whether they're chosen by file, by name or by selector.
 * Source: k8s.io/cli-runtime/pkg/resource/builder.go.
 */

import type { KubeObject } from '../../api/object.ts';
import { StatusError } from '../../api/status.ts';
import type { FlagSpecs } from '../command-line/flags.ts';
import { CommandError } from '../errors/errors.ts';
import { PrintedError } from '../errors/printed-error.ts';
import type { Session } from '../session.ts';
import { listAllPages, listError } from './lists.ts';
import { readManifests, visitManifests } from './manifests.ts';
import { checkNamed, getNamed, labelSelectorOf } from './named-object.ts';
import { type ResourceTarget, type ResourceType, resourcePath } from './resources.ts';
import { resolveTargets } from './targets.ts';

/** An object with its type, name and namespace, like cli-runtime's `resource.Info`. */
export interface ResourceInfo {
  readonly type: ResourceType;
  readonly name: string;
  /** '' for a cluster-scoped object. */
  readonly namespace: string;
  readonly object: KubeObject;
}

export interface ResourceInfos {
  readonly infos: readonly ResourceInfo[];
  /** The errors of the objects that couldn't be read. The command still handles the other objects. */
  readonly errors: Error[];
  /** Whether the command names exactly one object, in which case the output can leave out its name. */
  readonly single: boolean;
}

/** The flags `-f`, `-k` and `-R`, for commands that read manifests without `--validate`. */
export const fileFlags: FlagSpecs = {
  filename: { kind: 'strings', short: 'f' },
  kustomize: { kind: 'string', short: 'k' },
  recursive: { kind: 'bool', short: 'R' },
};

/** The flags that select objects of a type. */
export const selectionFlags: FlagSpecs = {
  all: { kind: 'bool' },
  'all-namespaces': { kind: 'bool', short: 'A' },
  'field-selector': { kind: 'string' },
  selector: { kind: 'string', short: 'l' },
};

export const hasFileFlags = ({ flags }: Session): boolean =>
  flags.all('filename').length > 0 || flags.get('kustomize') !== '';

/**
 * Fetches the objects that `words` (such as `pod nginx`) or `-f` name. A type without a name means all its
 * objects if `selectAll` is true. Otherwise, it needs a selector or `--all`.
 */
export async function fetchInfos(
  session: Session,
  words: readonly string[],
  selectAll = false,
): Promise<ResourceInfos> {
  const result = await visitInfos(session, words, selectAll);
  const infos: ResourceInfo[] = [];
  for await (const info of result.infos) infos.push(info);
  return { ...result, infos };
}

/** Like `fetchInfos`, but fetches each object only when the caller's loop reaches it. */
export async function visitInfos(
  session: Session,
  words: readonly string[],
  selectAll = false,
): Promise<
  Omit<ResourceInfos, 'infos'> & { readonly infos: Iterable<ResourceInfo> | AsyncIterable<ResourceInfo> }
> {
  if (session.flags.on('local')) {
    checkLocal(session, words);
    return readManifestInfos(session);
  }
  const errors: Error[] = [];
  const targets = hasFileFlags(session)
    ? await readFileTargets(session, words, errors)
    : await resolveTargets(session, words);
  if (targets.length === 0 && !hasFileFlags(session)) throw missingResourceError(session);
  return {
    infos: visitTargets(session, targets, errors, selectAll),
    errors,
    single: targets.length === 1 && targets[0]?.name !== undefined,
  };
}

/** Reads the targets from the server one at a time. The server's errors are added to `errors`. */
export async function* visitTargets(
  session: Session,
  targets: readonly ResourceTarget[],
  errors: Error[],
  selectAll = false,
): AsyncGenerator<ResourceInfo> {
  for (const target of targets) {
    try {
      for (const object of await readTarget(session, target, namespaceOf(target), selectAll))
        yield infoOf(target.type, object);
    } catch (error) {
      if (!(error instanceof StatusError || error instanceof PrintedError)) throw error;
      errors.push(error);
    }
  }
}

/** Throws a CommandError if the command line contradicts `--local`, which only reads files. */
export function checkLocal(session: Session, words: readonly string[]): void {
  if (session.flags.get('dry-run') === 'server')
    throw new CommandError('cannot specify --local and --dry-run=server - did you mean --dry-run=client?');
  if (words.length > 0 || !hasFileFlags(session))
    throw new CommandError(
      "you must specify resources by --filename when --local is set.\nExample resource specifications include:\n   '-f rsrc.yaml'\n   '--filename=rsrc.json'",
    );
}

/** Like `fetchInfos`, but objects from `-f` are used as they're written instead of being fetched. */
export async function readOrFetchInfos(session: Session, words: readonly string[]): Promise<ResourceInfos> {
  return hasFileFlags(session) && words.length === 0 && !session.flags.on('local')
    ? readManifestInfos(session)
    : fetchInfos(session, words);
}

async function readManifestInfos(session: Session): Promise<ResourceInfos> {
  const { manifests, errors } = await readManifests(session, session.command.replace('kubectl ', ''));
  const infos = manifests.map(({ type, object }) => infoOf(type, object));
  return { infos, errors: [...errors], single: infos.length === 1 };
}

export const infoOf = (type: ResourceType, object: KubeObject): ResourceInfo => {
  const { name = '', namespace = '' } = object.metadata;
  return { type, name, namespace, object };
};

/** The error message for a command that names no resource. Source: `missingResourceError`. */
export const MISSING_RESOURCE_MESSAGE = `You must provide one or more resources by argument or filename.
Example resource specifications include:
   '-f rsrc.yaml'
   '--filename=rsrc.json'
   '<resource> <name>'
   '<resource>'`;

/** The error for a command line without a type or a file. */
export const missingResourceError = ({ flags }: Session): CommandError =>
  new CommandError(
    flags.on('all') || flags.get('selector') || flags.get('field-selector')
      ? 'at least one resource must be specified to use a selector'
      : MISSING_RESOURCE_MESSAGE,
  );

/** A target that comes from a manifest, which also decides its namespace. `source` is the file's name. */
export interface FileTarget extends ResourceTarget {
  readonly name: string;
  readonly namespace: string;
  readonly source: string;
}

export const namespaceOf = (target: ResourceTarget | FileTarget): string | undefined =>
  'namespace' in target ? target.namespace : undefined;

/**
 * Returns a target for each object in the `-f` or `-k` manifests. Errors in the manifests are added to
 * `errors`.
 */
export async function readFileTargets(
  session: Session,
  words: readonly string[],
  errors: Error[],
): Promise<FileTarget[]> {
  const targets: FileTarget[] = [];
  for await (const target of visitFiles(session, words, errors)) targets.push(target);
  return targets;
}

/** Like `readFileTargets`, but yields the targets one at a time. */
export async function* visitFiles(
  session: Session,
  words: readonly string[],
  errors: Error[],
): AsyncGenerator<FileTarget> {
  if (words[0]?.includes('/'))
    throw new CommandError('resource/name arguments cannot be provided when a path is specified');
  if (words.length > 0)
    throw new CommandError(
      'when paths, URLs, or stdin is provided as input, you may not specify resource arguments as well',
    );
  for await (const { type, namespace, object, source } of visitManifests(session, errors, false))
    yield { source, type, namespace, name: object.metadata.name ?? '' };
}

/** Fetches the named object, or the objects that `-l`, `--field-selector` or `--all` select. */
export async function readTarget(
  session: Session,
  target: ResourceTarget,
  namespace = session.namespace,
  selectAll = false,
): Promise<KubeObject[]> {
  const { flags } = session;
  const labelSelector = labelSelectorOf(session);
  const fieldSelector = flags.get('field-selector');
  const selects = selectAll || labelSelector || fieldSelector || flags.on('all');
  if (target.name === undefined && !selects)
    throw new CommandError('resource(s) were provided, but no name was specified');
  if (target.name !== undefined && !hasFileFlags(session)) checkNamed(session, target);
  const subresource = flags.get('subresource');
  const everywhere = flags.on('all-namespaces') && target.name === undefined;
  const path = resourcePath(target, everywhere ? '' : namespace) + (subresource && `/${subresource}`);
  if (target.name !== undefined)
    return [
      await getNamed<KubeObject>(session, { method: 'GET', path }, target.type.namespaced ? namespace : ''),
    ];
  const answer = await listAllPages(session, path, {
    ...(fieldSelector && { fieldSelector }),
    ...(labelSelector && { labelSelector }),
  }).catch((error: unknown) => {
    throw error instanceof StatusError ? listError(session, target.type, error) : error;
  });
  const kind = answer.kind.replace(/List$/, '');
  return answer.items.map((item) => ({ ...item, apiVersion: answer.apiVersion, kind }));
}
