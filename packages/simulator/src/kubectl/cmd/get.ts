/** `kubectl get`. The server makes the table; kubectl aligns it. Source: k8s.io/kubectl/pkg/cmd/get. */

import type { KubeList, KubeObject } from '../../api/object.ts';
import { isNotFound, StatusError } from '../../api/status.ts';
import type { FlagSpecs } from '../command-line/flags.ts';
import { outputFlags } from '../command-line/global-flags.ts';
import { AggregateCommandError, aggregate, CommandError, usageError } from '../errors/errors.ts';
import { logVerbose } from '../errors/klog.ts';
import { isFailure } from '../errors/printed-error.ts';
import { loadPrinter } from '../printers/output.ts';
import type { Printable, Printer } from '../printers/printable.ts';
import type { SortTarget } from '../printers/sort-by.ts';
import { printTable, type Table, type TableRow } from '../printers/table.ts';
import { asTable, tableOptions } from '../printers/table-options.ts';
import { listError } from '../resource/lists.ts';
import { checkNamed, getNamed } from '../resource/named-object.ts';
import { type ResourceTarget, type ResourceType, resourcePath } from '../resource/resources.ts';
import { resolveTargets } from '../resource/targets.ts';
import { accept } from '../rest/media-types.ts';
import type { Session } from '../session.ts';
import { omitEmpty, type StringMap } from './records.ts';
import { itemsOf } from './requests.ts';
import { printNoResourcesFound } from './result-lines.ts';

export const getFlags: FlagSpecs = {
  ...outputFlags,
  'all-namespaces': { kind: 'bool', short: 'A' },
  'chunk-size': { kind: 'int', initial: '500' },
  'field-selector': { kind: 'string' },
  filename: { kind: 'strings', short: 'f' },
  'ignore-not-found': { kind: 'bool' },
  kustomize: { kind: 'string', short: 'k' },
  'label-columns': { kind: 'strings', short: 'L' },
  'no-headers': { kind: 'bool' },
  'output-watch-events': { kind: 'bool' },
  raw: { kind: 'string' },
  recursive: { kind: 'bool', short: 'R' },
  selector: { kind: 'string', short: 'l' },
  'server-print': { kind: 'bool', initial: 'true' },
  'show-kind': { kind: 'bool' },
  'show-labels': { kind: 'bool' },
  'sort-by': { kind: 'string' },
  subresource: { kind: 'string' },
  watch: { kind: 'bool', short: 'w' },
  'watch-only': { kind: 'bool' },
};

const NOT_A_TABLE =
  'Unable to decode server response into a Table. Falling back to hardcoded types: attempt to decode non-Table object';

export async function get(session: Session): Promise<void> {
  const { flags } = session;
  checkFlags(session);
  if (flags.get('raw'))
    return (await session.environment.sim.load(() => import('../rest/raw.ts'))).sendRaw(session, 'GET');
  const targets = await chosenTargets(session);
  if (flags.on('watch') || flags.on('watch-only')) {
    const { watch } = await session.environment.sim.load(() => import('./get-watch.ts'));
    return watch(session, targets);
  }
  const sort = await loadSorter(session);
  const output = flags.get('output') || flags.get('template');
  if (output && output !== 'wide') return printObjects(session, targets, sort);
  return printTables(session, targets, sort);
}

async function printObjects(
  session: Session,
  targets: readonly ResourceTarget[],
  sort: Sorter,
): Promise<void> {
  const { flags } = session;
  const { answers, errors } = await fetchAll<KubeObject | KubeList>(session, targets, accept.json, {});
  const found = answers.flatMap(({ pages }) => pages.flatMap(itemsOf));
  if (found.length === 0 && (isSingle(targets) || flags.on('ignore-not-found'))) {
    if (errors.length > 0) throw aggregate(errors);
    return;
  }
  // Like the real kubectl, this only rejects an unknown format after the requests.
  const printer = (await loadPrinter(session, { forGet: true, sorted: true })) as Printer;
  const expectsTable = flags.on('server-print') && !/custom-columns|json|^yaml$/.test(flags.get('output'));
  if (expectsTable && answers.length > 0) logVerbose(session, 2, 'table_printer.go:45', NOT_A_TABLE);
  // An object that the command names is printed by itself. Anything else is printed as one list.
  if (isSingle(targets)) {
    session.stdout += printer(found[0] as Printable);
    return;
  }
  const items = sort('objects', found, (item) => item);
  session.stdout += printer({ apiVersion: 'v1', kind: 'List', metadata: { resourceVersion: '' }, items });
  if (errors.length > 0) throw aggregate(errors);
}

/** Sorts items by the `--sort-by` field of `object(item)`. Without that flag, the order doesn't change. */
type Sorter = <T>(what: SortTarget, items: readonly T[], object: (item: T) => unknown) => readonly T[];

async function loadSorter(session: Session): Promise<Sorter> {
  if (!session.flags.get('sort-by')) return (_, items) => items;
  const { sortByFlag } = await session.environment.sim.load(() => import('../printers/sort-by.ts'));
  return (what, items, object) => sortByFlag(session, what, items, object);
}

function checkFlags({ flags }: Session): void {
  const output = flags.get('output');
  const watches = flags.on('watch') || flags.on('watch-only');
  if (flags.get('raw') && flags.args.length > 0)
    throw new CommandError('arguments may not be passed when --raw is specified');
  if (flags.get('raw') && (watches || flags.get('selector')))
    throw new CommandError(
      '--raw may not be specified with other flags that filter the server request or alter the output',
    );
  if (flags.on('show-labels') && !flags.get('raw') && output && output !== 'wide')
    throw new CommandError(`--show-labels option cannot be used with ${output} printer`);
  if (flags.on('output-watch-events') && !watches)
    throw new CommandError('--output-watch-events option can only be used with --watch or --watch-only');
}

async function chosenTargets(session: Session): Promise<ResourceTarget[]> {
  const { flags, command } = session;
  if (flags.changed('filename') || flags.get('kustomize')) {
    const { readFileTargets } = await session.environment.sim.load(() => import('../resource/builder.ts'));
    const errors: Error[] = [];
    const targets = await readFileTargets(session, flags.args, errors);
    if (errors.length > 0) throw aggregate(errors);
    return targets;
  }
  if (flags.args.length === 0 && (flags.on('watch') || flags.on('watch-only')))
    throw (await session.environment.sim.load(() => import('../resource/builder.ts'))).missingResourceError(
      session,
    );
  if (flags.args.length === 0) {
    session.stderr +=
      'You must specify the type of resource to get. Use "kubectl api-resources" for a complete list of supported resources.\n\n';
    throw usageError(
      command,
      'Required resource not specified.\nUse "kubectl explain <resource>" for a detailed description of that resource (e.g. kubectl explain pods).',
    );
  }
  const targets = await resolveTargets(session, flags.args);
  for (const target of targets) if (target.name !== undefined) checkNamed(session, target);
  if (flags.get('subresource') && targets.some(({ name }) => name === undefined))
    throw new CommandError('subresource cannot be used when bulk resources are specified');
  return targets;
}

interface Fetched<T> {
  readonly answers: { readonly type: ResourceType; readonly pages: readonly T[] }[];
  readonly errors: Error[];
}

/** Requests each target in turn. An error is collected, and doesn't stop the remaining requests. */
async function fetchAll<T>(
  session: Session,
  targets: readonly ResourceTarget[],
  kind: string,
  query: StringMap,
) {
  const fetched: Fetched<T> = { answers: [], errors: [] };
  for (const target of targets) {
    try {
      fetched.answers.push({ type: target.type, pages: await fetchPages<T>(session, target, kind, query) });
    } catch (error) {
      if (!isFailure(error)) throw error;
      if (isNotFound(error) && session.flags.on('ignore-not-found')) continue;
      const isList = target.name === undefined && error instanceof StatusError;
      fetched.errors.push(isList ? listError(session, target.type, error) : error);
    }
  }
  return fetched;
}

async function fetchPages<T>(session: Session, target: ResourceTarget, kind: string, parameters: StringMap) {
  const { flags } = session;
  const { namespace = session.namespace } = target as ResourceTarget & { readonly namespace?: string };
  const subresource = flags.get('subresource');
  const path =
    resourcePath(target, flags.on('all-namespaces') ? '' : namespace) + (subresource && `/${subresource}`);
  const labelSelector = target.name === undefined && flags.get('selector');
  const fieldSelector = flags.get('field-selector');
  const chunkSize = flags.get('sort-by') ? 0 : flags.int('chunk-size');
  const limit = target.name === undefined && chunkSize !== 0 && String(chunkSize);
  const pages: T[] = [];
  let continueToken: string | undefined;
  do {
    const query = omitEmpty({ continue: continueToken, fieldSelector, ...parameters, labelSelector, limit });
    const request = { method: 'GET', path, accept: kind, query } as const;
    const page = await getNamed<T>(session, request, target.name && target.type.namespaced ? namespace : '');
    pages.push(page);
    continueToken = (page as { metadata?: { continue?: string } }).metadata?.continue;
  } while (continueToken);
  return pages;
}

const isSingle = (targets: readonly ResourceTarget[]): boolean =>
  targets.length === 1 && targets[0]?.name !== undefined;

async function printTables(
  session: Session,
  targets: readonly ResourceTarget[],
  sort: Sorter,
): Promise<void> {
  const { flags } = session;
  const kind = flags.on('server-print') ? accept.table : accept.json;
  const query = flags.get('sort-by') && flags.on('server-print') ? { includeObject: 'Object' } : {};
  const { answers, errors } = await fetchAll<Table>(session, targets, kind, query);
  const responses = answers.flatMap(({ pages }) => pages);
  // Sort only to reproduce kubectl's errors: with several tables, it looks for the `--sort-by` field in the
  // Table objects instead of their rows.
  const objects = responses.flatMap((page) => itemsOf(page as unknown as KubeObject));
  if (objects.length > 1) sort('objects', objects, (object) => object);
  const groups: { type: ResourceType; rows: TableRow[]; table: Table }[] = [];
  for (const { type, pages } of answers) {
    for (const table of pages.map((page) => asTable(page, session.environment.sim.now))) {
      const last = groups.at(-1);
      if (last?.type === type) last.rows.push(...(table.rows ?? []));
      else groups.push({ type, table, rows: [...(table.rows ?? [])] });
    }
  }
  const withKind = flags.on('show-kind') || new Set(groups.map(({ type }) => type)).size > 1;
  // Once one table has a NAMESPACE column, all following tables get one too.
  let namespaces = false;
  const texts = groups.map(({ type, table, rows }) => {
    const options = tableOptions(session, type, withKind);
    namespaces ||= options.namespaces;
    return printTable({ ...table, rows: sortedRows(session, rows, sort) }, { ...options, namespaces });
  });
  const text = texts.filter((part) => part !== '').join(flags.on('no-headers') ? '' : '\n');
  session.stdout += text;
  // Unless the command names one object, even a single error is printed in the format for a list of errors.
  if (errors.length > 0) throw isSingle(targets) ? errors[0] : new AggregateCommandError(errors);
  const inNamespace = !flags.on('all-namespaces') && targets.every(({ type }) => type.namespaced);
  if (text === '' && !flags.on('ignore-not-found')) printNoResourcesFound(session, inNamespace);
}

/**
 * Sorts a table's rows. If that fails, drops them, as the real kubectl does, which then reports no resources.
 * A single row is kept, because kubectl doesn't sort it.
 */
function sortedRows(session: Session, rows: readonly TableRow[], sort: Sorter): readonly TableRow[] {
  try {
    return rows.length === 0 ? rows : sort('rows', rows, (row) => row.object);
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    if (session.environment.notesHiddenErrors)
      session.stderr += `Note: ${error.message}. The real kubectl doesn't tell you this when it prints a table.\n`;
    return rows.length === 1 ? rows : [];
  }
}
