/**
 * `kubectl get -w` prints the current objects and then each change, until the watch ends or the user presses Ctrl-C.
 * Source: k8s.io/kubectl/pkg/cmd/get/get.go, `watch`.
 */

import { goJson } from '../../api/encoding/go-values.ts';
import type { KubeObject } from '../../api/object.ts';
import { type ApiStatus, ifFound } from '../../api/status.ts';
import { CommandError, ExitError } from '../errors/errors.ts';
import { loadPrinter } from '../printers/output.ts';
import type { Printable } from '../printers/printable.ts';
import { alignColumns, type Table, tableLines } from '../printers/table.ts';
import { asTable, tableOptions } from '../printers/table-options.ts';
import { getNamed } from '../resource/named-object.ts';
import { type ResourceTarget, resourcePath } from '../resource/resources.ts';
import { accept } from '../rest/media-types.ts';
import type { Session } from '../session.ts';
import { omitEmpty } from './records.ts';
import { itemsOf, sendGet } from './requests.ts';

type PrintChange = (type: string, object: unknown) => void;

export async function watch(session: Session, targets: readonly ResourceTarget[]): Promise<void> {
  const { flags, environment } = session;
  if (flags.get('sort-by'))
    session.stderr += `warning: ${flags.on('watch') ? '--watch requested, --sort-by will be ignored for watch events received' : '--watch-only requested, --sort-by will be ignored'}\n`;
  const [target] = targets;
  if (targets.length > 1 && targets.every(({ type }) => type === target?.type)) {
    for (const each of targets)
      await sendGet(session, resourcePath(each, session.namespace), { accept: accept.table });
    throw new CommandError(
      'watch is only supported on individual resources and resource collections - more than 1 resource was found',
    );
  }
  if (!target || targets.length > 1) {
    throw new CommandError('you may only specify a single resource type');
  }
  if (!environment.terminal && environment.interruptAfter === undefined && !session.config.timeout) {
    throw new CommandError(
      "a watch runs until you interrupt it. Say when to stop, as in cluster.kubectl('get pods -w', { interruptAfter: '10s' })",
    );
  }
  const printer = await loadPrinter(session, { forGet: true, sorted: true });
  const kind = printer || !flags.on('server-print') ? accept.json : accept.table;
  const print: PrintChange = printer
    ? (type, object) => {
        if (!flags.on('output-watch-events') || flags.get('output') === 'name')
          session.stdout += printer(object as Printable);
        else if (flags.get('output') === 'json')
          session.stdout += `{"type":"${type}","object":${goJson(object, '', true)}}\n`;
        else session.stdout += printer({ type, object });
      }
    : tablePrinter(session, target);
  const namespace = flags.on('all-namespaces') ? '' : session.namespace;
  const selection = {
    ...(flags.get('sort-by') && !printer && { includeObject: 'Object' }),
    ...omitEmpty({ fieldSelector: flags.get('field-selector'), labelSelector: flags.get('selector') }),
  };
  const named = target.name !== undefined;
  let lastPage: KubeObject | Table;
  let next: string | undefined;
  const pages: (KubeObject | Table)[] = [];
  do {
    const limit = !named && flags.int('chunk-size') > 0 && { limit: flags.get('chunk-size') };
    const query = { ...selection, ...limit, ...(next && { continue: next }) };
    const request = { method: 'GET', path: resourcePath(target, namespace), accept: kind, query } as const;
    const response = getNamed<typeof lastPage>(
      session,
      request,
      named && target.type.namespaced ? namespace : '',
    );
    const page = await (flags.on('ignore-not-found') ? ifFound(response) : response);
    if (!page) return;
    lastPage = page;
    pages.push(lastPage);
    next = (lastPage as Table).metadata?.continue;
  } while (next);
  session.streams = true;
  const rows = pages.flatMap((page) => (page as Table).rows ?? []);
  const items =
    lastPage.kind === 'Table' ? [{ ...pages[0], rows }] : (pages as KubeObject[]).flatMap(itemsOf);
  // The objects that already exist are printed as one list, so that their columns line up.
  const inColumns = flags.get('output').startsWith('custom-columns') && !flags.on('output-watch-events');
  const initial = inColumns && items.length > 0 ? [{ items }] : items;
  if (!flags.on('watch-only')) for (const object of initial) print('ADDED', object);
  const query = {
    ...selection,
    ...(named && { fieldSelector: `metadata.name=${target.name}` }),
    resourceVersion: named ? '0' : (lastPage.metadata?.resourceVersion ?? '0'),
  };
  const events = await session.watch(resourcePath({ type: target.type }, namespace), query, kind);
  // Skip the first event when watching one object, because it repeats the object that was just printed.
  let skips = named;
  for (let event = await events.events.receive(); event; event = await events.events.receive()) {
    if (event.type === 'ERROR' && !printer) {
      const { status = '', reason = '', message = '' } = event.object as Partial<ApiStatus>;
      session.stdout += alignColumns([
        ['STATUS', 'REASON', 'MESSAGE'],
        [status, reason, message],
      ]);
    } else if (!skips) print(event.type, event.object);
    // Only a watch's first Table has column definitions, so pass them on even if its row is skipped. With
    // `--output-watch-events`, the real kubectl loses them.
    else if (event.object.kind === 'Table' && !flags.on('output-watch-events'))
      print(event.type, { ...event.object, rows: [] });
    skips = false;
  }
  if (session.interrupted) throw new ExitError(1);
}

/** Prints each change as a row. The header is printed once, and columns only get wider. */
function tablePrinter(session: Session, { type }: ResourceTarget): PrintChange {
  const { flags } = session;
  const options = tableOptions(session, type, flags.on('show-kind'));
  const widths: number[] = [];
  let columns: Table['columnDefinitions'] = [];
  let headers = options.headers;
  return (change, object) => {
    const table = asTable(object as Table, session.environment.sim.now);
    if (table.columnDefinitions?.length) columns = table.columnDefinitions;
    const lines = tableLines({ ...table, columnDefinitions: columns }, { ...options, headers });
    const first = flags.on('output-watch-events') ? change.padEnd('MODIFIED'.length) : undefined;
    const shown =
      first === undefined ? lines : lines.map((line, at) => [headers && at === 0 ? 'EVENT' : first, ...line]);
    if (lines.length > 0) headers = false;
    session.stdout += alignColumns(shown, widths);
  };
}
