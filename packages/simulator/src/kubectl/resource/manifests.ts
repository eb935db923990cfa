/**
 * Reads the objects that `-f` or `-k` names, from files, folders or stdin, as YAML or JSON.
 * Source: k8s.io/cli-runtime/pkg/resource/visitor.go; the checks of k8s.io/kubectl/pkg/validation/schema.go.
 */

import type { KubeObject } from '../../api/object.ts';
import { type Selector, SelectorError } from '../../api/selectors.ts';
import { withSortedKeys } from '../../api/sorted-keys.ts';
import { ifFound, StatusError } from '../../api/status.ts';
import { isFolder } from '../clientcmd/missing-files.ts';
import { type FlagSpecs, quote } from '../command-line/flags.ts';
import { CommandError } from '../errors/errors.ts';
import { isFailure, PrintedError, withErrorPrefix } from '../errors/printed-error.ts';
import { absolutePath, Files } from '../load-kubeconfig.ts';
import type { Session } from '../session.ts';
import { knownTypes, withTypes } from './discovery.ts';
import { forEachCollectingErrors } from './for-each.ts';
import { labelSelectorOf } from './named-object.ts';
import { type ResourceType, resourcePath, resourceTypes, UnknownTypeError } from './resources.ts';

export const manifestFlags: FlagSpecs = {
  filename: { kind: 'strings', short: 'f' },
  kustomize: { kind: 'string', short: 'k' },
  recursive: { kind: 'bool', short: 'R' },
  validate: { kind: 'string', initial: 'strict', bare: 'strict' },
};

/** An object read from a file, with its keys sorted, and its resource type and namespace resolved. */
export interface Manifest {
  /** The file's name, or `STDIN`. */
  readonly source: string;
  readonly object: KubeObject;
  readonly type: ResourceType;
  readonly namespace: string;
}

export interface Manifests {
  readonly manifests: readonly Manifest[];
  /** The errors of invalid objects. A syntax error ends its file, but the objects before it are kept. */
  readonly errors: readonly Error[];
}

interface Source {
  readonly source: string;
  readonly text: string;
}

/** Reads all of the command's manifests. Throws a CommandError if the files hold no objects. */
export async function readManifests(session: Session, verb: string, validates?: boolean): Promise<Manifests> {
  const manifests: Manifest[] = [];
  const errors: Error[] = [];
  for await (const each of visitManifests(session, errors, validates)) manifests.push(each);
  if (manifests.length === 0 && errors.length === 0) throw new CommandError(`no objects passed to ${verb}`);
  return { manifests, errors };
}

/** Yields the manifests one at a time. Their errors are added to `errors` after the last one. */
export async function* visitManifests(
  session: Session,
  errors: Error[],
  validates: boolean = fieldValidation(session) !== 'Ignore',
): AsyncGenerator<Manifest> {
  const { sim } = session.environment;
  const sources = await readSources(session);
  const { namespace } = session;
  const selector = await selectorOf(session);
  const { parseDocuments } = await sim.load(() => import('./documents.ts'));
  const { checkKind, checkMetadata, checkFields } = await sim.load(() => import('./manifest-checks.ts'));
  const { noteOddCharacters, withLikelyCause } = await sim.load(() => import('./file-notes.ts'));
  const collected: Error[] = [];
  const collectError = (error: unknown): undefined => {
    if (!(error instanceof CommandError)) throw error;
    collected.push(error);
  };
  const read = async (source: string, object: unknown): Promise<Manifest> => {
    checkMetadata(source, withSortedKeys(object));
    checkKind(source, object, false);
    return resolveManifest(session, source, object as KubeObject, namespace);
  };
  for (const { source, text } of sources) {
    noteOddCharacters(session, source, text);
    try {
      for (const value of parseDocuments(source, text)) {
        if (value === null) continue;
        checkKind(source, value, validates);
        if (validates && objectsOf(value as KubeObject).length > 0)
          await checkFields(session, source, value as KubeObject, fieldValidation(session) !== 'Warn');
        for (const object of objectsOf(value as KubeObject)) {
          const manifest = await read(source, object).catch((error: unknown) =>
            collectError(object === value ? error : asListItem(error)),
          );
          if (manifest && (!selector || (await isSelected(session, selector, manifest)))) yield manifest;
        }
      }
    } catch (error) {
      collectError(withLikelyCause(session, error, text));
    }
  }
  errors.push(...collected);
}

async function readSources(session: Session): Promise<Source[]> {
  const { flags, environment } = session;
  const names = flags.all('filename').flatMap((list) => list.split(','));
  const folder = flags.get('kustomize');
  if (names.length > 0 && folder) throw new CommandError('only one of -f or -k can be specified');
  if (folder && flags.on('recursive')) throw new CommandError("the -k flag can't be used with -f or -R");
  if (folder) {
    const { buildKustomization } = await environment.sim.load(() => import('../kustomize/build.ts'));
    return [{ source: folder, text: await buildKustomization(session, folder) }];
  }
  if (names.length === 0) throw new CommandError('must specify one of -f and -k');
  if (names.indexOf('-') !== names.lastIndexOf('-'))
    throw new CommandError('standard input cannot be used for multiple arguments');
  const sources: Source[] = [];
  await forEachCollectingErrors(
    names.flatMap((name) => expandPath(session, name)),
    [],
    async (name) => {
      sources.push({ source: name === '-' ? 'STDIN' : name, text: readFileOrStdin(session, name) });
    },
  );
  if (sources.length === 0)
    throw new CommandError(
      `error reading [${names.join(' ')}]: recognized file extensions are [.json .yaml .yml]`,
    );
  return sources;
}

async function selectorOf(session: Session): Promise<Selector | undefined> {
  const { environment } = session;
  const text = labelSelectorOf(session);
  if (!text) return undefined;
  const { parseLabelSelector } = await environment.sim.load(
    () => import('../../api/parse-label-selector.ts'),
  );
  try {
    return parseLabelSelector(text);
  } catch (error) {
    if (!(error instanceof SelectorError)) throw error;
    throw new CommandError(`the provided selector ${quote(text)} is not valid: ${error.message}`);
  }
}

/** Applies `-l` to a manifest. Commands that fetch the object first use its labels on the server. */
async function isSelected(session: Session, selector: Selector, manifest: Manifest): Promise<boolean> {
  if (/ (apply|create|delete|describe|diff|scale)$/.test(session.command))
    return selector.matches(manifest.object.metadata.labels);
  const live = await ifFound(session.request<KubeObject>({ method: 'GET', path: pathOf(manifest) }));
  // Keep a missing object, so that the command reports it.
  return !live || selector.matches(live.metadata.labels);
}

/** Shortens the error for an unknown kind, as kubectl does for an item of a list. */
const asListItem = (error: unknown): unknown =>
  error instanceof UnknownTypeError
    ? new PrintedError(`unable to recognize ${/no matches for kind.*/.exec(error.message)}`)
    : error;

/**
 * Returns a list's items, or else the object itself. Anything with `items` is a list. An item without `kind`
 * and `apiVersion` gets them from the list.
 */
function objectsOf(value: KubeObject & { readonly items?: unknown }): readonly unknown[] {
  const { apiVersion, kind, items } = value;
  if (items === undefined || (items !== null && !Array.isArray(items))) return [value];
  const type = { apiVersion, kind: String(kind).replace(/List$/, '') };
  return (items ?? []).map((item: Partial<KubeObject> | null) =>
    typeof item !== 'object' || item?.kind || item?.apiVersion ? item : { ...item, ...type },
  );
}

/**
 * Expands a `-f` value to file names: a glob's matches, or a folder's manifests (with `-R`, in subfolders
 * too).
 */
function expandPath(session: Session, name: string): readonly string[] {
  const { environment, flags } = session;
  const names = Object.keys(environment.files ?? {});
  if (/[*?]/.test(name) && !names.includes(name)) {
    const pattern = name
      .replace(/^\.\//, '')
      .replace(/\W/g, (char) => ({ '*': '[^/]*', '?': '[^/]' })[char] ?? `\\${char}`);
    const matches = names.filter((each) => new RegExp(`^${pattern}$`).test(each));
    return matches.length > 0 ? matches.sort() : [name];
  }
  if (name === '-' || new Files(environment.files).has(name)) return [name];
  const folder = `${absolutePath(name)}/`.replace('//', '/');
  const paths = names
    .map((each) => absolutePath(each))
    .filter((path) => path.startsWith(folder) && /\.(json|yaml|yml)$/.test(path))
    .map((path) => path.slice(folder.length))
    .filter((rest) => flags.on('recursive') || !rest.includes('/'))
    .map((rest) => `${name.replace(/\/$/, '')}/${rest}`.replace(/^\.\//, ''));
  return paths.length > 0 || isFolder(session, name) ? [...new Set(paths)].sort() : [name];
}

/** The text of a file, or of stdin for `-`, without a byte order mark. */
export function readFileOrStdin({ environment }: Session, file: string): string {
  if (file === '-' || file === '/dev/stdin') return (environment.stdin ?? '').replace(/^\ufeff/, '');
  const files = new Files(environment.files);
  if (/^https?:/.test(file))
    throw new CommandError(
      `unable to read URL ${quote(file)}: this kubectl can't reach the internet. Open the URL in another tab, and paste the manifest here.`,
    );
  if (!files.has(file)) throw new CommandError(`the path ${quote(file)} does not exist`);
  return files.read(file).replace(/^\ufeff/, '');
}

async function resolveManifest(
  session: Session,
  source: string,
  value: KubeObject,
  fallback: string,
): Promise<Manifest> {
  const { kind } = value;
  const apiVersion = value.apiVersion ?? '';
  const metadata = value.metadata ?? {};
  const find = (types: readonly ResourceType[]) => typeOf(source, { apiVersion, kind, metadata }, types);
  if (session.flags.on('local') || session.command === 'kubectl auth reconcile')
    return {
      source,
      object: withSortedKeys({ ...value, metadata }) as KubeObject,
      type: find(resourceTypes),
      namespace: metadata.namespace ?? '',
    };
  await withErrorPrefix(`unable to recognize ${quote(source)}: `, knownTypes(session));
  const type = await withTypes(session, find);
  const namespace = type.namespaced ? metadata.namespace || fallback : '';
  if (type.namespaced && session.flags.get('namespace') && namespace !== fallback)
    throw new CommandError(
      `the namespace from the provided object ${quote(namespace)} does not match the namespace ${quote(fallback)}. You must pass '--namespace=${namespace}' to perform this operation.`,
    );
  const { namespace: _, ...others } = metadata;
  const object = { ...value, metadata: { ...others, ...(namespace && { namespace }) } };
  return { source, object: withSortedKeys(object) as KubeObject, type, namespace };
}

function typeOf(
  source: string,
  { apiVersion, kind, metadata }: KubeObject,
  types: readonly ResourceType[],
): ResourceType {
  const [version = '', group = ''] = apiVersion.split('/').reverse();
  const match = types.find(
    (type) =>
      [type.kind, type.kind.toLowerCase()].includes(kind) &&
      type.group === group &&
      (type.version === version || apiVersion === ''),
  );
  // If the manifest has no apiVersion, kubectl leaves the version out of the request's path.
  if (match) return apiVersion === '' ? { ...match, version } : match;
  const { name = '', namespace = '' } = metadata;
  throw new UnknownTypeError(
    `resource mapping not found for name: ${quote(name)} namespace: ${quote(namespace)} from ${quote(source)}: no matches for kind ${quote(kind)} in version ${quote(apiVersion)}\nensure CRDs are installed first`,
  );
}

/**
 * Converts `--validate` to the `fieldValidation` query parameter, which is `Ignore` for a command without the
 * flag.
 * Source: `cmdutil.GetValidationDirective`.
 */
export function fieldValidation({ flags }: Session): string {
  const value = flags.get('validate');
  if (value === 'strict' || value === 'true') return 'Strict';
  if (value === 'warn') return 'Warn';
  if (value === '' || value === 'ignore' || value === 'false') return 'Ignore';
  throw new CommandError(
    `invalid - validate option ${quote(value)}; must be one of: strict (or true), warn, ignore (or false)`,
  );
}

/**
 * Prefixes an error with the file's name, as in `error when creating "pod.yaml": …`. Source:
 * `cmdutil.AddSourceToErr`.
 */
export function withSource(error: unknown, verb: string, source: string): unknown {
  if (!source || !isFailure(error)) return error;
  if (!(error instanceof StatusError))
    return new CommandError(`error when ${verb} ${quote(source)}: ${error.message}`);
  const { code, reason = '', message, details } = error.status;
  return new StatusError(code, reason, `error when ${verb} ${quote(source)}: ${message}`, details);
}

/** Removes `resourceVersion`, so that the output of `get -o yaml` can be created again. */
export function withoutResourceVersion(object: KubeObject): KubeObject {
  const { resourceVersion: _, ...metadata } = object.metadata;
  return { ...object, metadata };
}

export const pathOf = ({ type, namespace, object }: Manifest): string =>
  resourcePath({ type, name: object.metadata.name ?? '' }, namespace);
