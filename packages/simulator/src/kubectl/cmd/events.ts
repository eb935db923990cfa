/** `kubectl events`. Source: k8s.io/kubectl/pkg/cmd/events. */

import type { Event } from '../../api/generated/core-v1.ts';
import { groupVersion } from '../../api/group-version.ts';
import type { KubeList, KubeObject } from '../../api/object.ts';
import { sortByKey } from '../../api/sorted-keys.ts';
import type { FlagSpecs } from '../command-line/flags.ts';
import { outputFlags } from '../command-line/global-flags.ts';
import { formatEventAge, sortableTime } from '../describe/describe-object.ts';
import { CommandError, ExitError } from '../errors/errors.ts';
import { loadPrinter } from '../printers/output.ts';
import type { Printable } from '../printers/printable.ts';
import { alignColumns } from '../printers/table.ts';
import { rethrowWithoutPrefix } from '../resource/discovery.ts';
import { listAllPages, withListContext } from '../resource/lists.ts';
import { resolveTargets } from '../resource/targets.ts';
import type { Session } from '../session.ts';
import type { StringMap } from './records.ts';

export const eventsFlags: FlagSpecs = {
  ...outputFlags,
  'all-namespaces': { kind: 'bool', short: 'A' },
  'chunk-size': { kind: 'int', initial: '500' },
  for: { kind: 'string' },
  'no-headers': { kind: 'bool' },
  types: { kind: 'strings' },
  watch: { kind: 'bool', short: 'w' },
};

export async function events(session: Session): Promise<void> {
  const { flags, environment } = session;
  const types = flags.all('types').flatMap((list) => list.toLowerCase().split(','));
  if (types.some((type) => type !== 'normal' && type !== 'warning'))
    throw new CommandError('valid --types are Normal or Warning');
  const printer = await loadPrinter(session, {});
  const allNamespaces = flags.on('all-namespaces');
  const path = `/api/v1${allNamespaces ? '' : `/namespaces/${session.namespace}`}/events`;
  const selector = await selectorOf(session);
  const isWanted = ({ type = '' }: Event): boolean =>
    types.length === 0 || types.includes(type.toLowerCase());
  const widths: number[] = [];
  let headers = !flags.on('no-headers');
  const print = (found: readonly Event[]): void => {
    const rows = found.map((event) => [
      ...(allNamespaces ? [event.metadata.namespace ?? ''] : []),
      formatEventAge(event, environment.sim.now),
      event.type ?? '',
      event.reason ?? '',
      `${event.involvedObject.kind}/${event.involvedObject.name}`,
      (event.message ?? '').trim(),
    ]);
    const header = [
      ...(allNamespaces ? ['NAMESPACE'] : []),
      'LAST SEEN',
      'TYPE',
      'REASON',
      'OBJECT',
      'MESSAGE',
    ];
    session.stdout += alignColumns(headers ? [header, ...rows] : rows, widths);
    headers = false;
  };
  if (flags.on('watch')) {
    if (!environment.terminal && environment.interruptAfter === undefined)
      throw new CommandError(
        "a watch runs until you interrupt it. Say when to stop, as in cluster.kubectl('events -w', { interruptAfter: '10s' })",
      );
    session.streams = true;
    const watch = await session.watch(path, { ...selector, limit: '500' });
    for (let next = await watch.events.receive(); next; next = await watch.events.receive()) {
      const event = next.object as unknown as Event;
      if (next.type === 'DELETED' || !isWanted(event)) continue;
      if (printer) session.stdout += printer(withKind(event));
      else print([event]);
    }
    throw new ExitError(session.interrupted ? 1 : 0);
  }
  const { items } = (await listAllPages(session, path, { ...selector, limit: '500' }).catch(
    (error: unknown) => {
      throw withListContext(error, 'events', selector);
    },
  )) as KubeList<Event>;
  const found = sortByKey(items.filter(isWanted), (event) => sortableTime(timeOf(event)));
  if (found.length === 0)
    session.stderr += allNamespaces
      ? 'No events found.\n'
      : `No events found in ${session.namespace} namespace.\n`;
  // `-o name` prints nothing: kubectl's name printer fails on a list, and the error is ignored.
  else if (flags.get('output') === 'name') return;
  else if (printer)
    session.stdout += printer({
      kind: 'EventList',
      apiVersion: 'v1',
      metadata: {},
      items: found.map(withKind),
    });
  else print(found);
}

const withKind = (event: Event): Printable =>
  ({ kind: 'Event', apiVersion: 'v1', ...(event as object) }) as unknown as Printable & KubeObject;

/** Converts `--for TYPE/NAME` to a field selector on the Events' `involvedObject`. */
async function selectorOf(session: Session): Promise<StringMap> {
  const text = session.flags.get('for');
  if (!text) return {};
  if (!text.includes('/')) throw new CommandError('--for must be in resource/name form');
  if (text.endsWith('/')) return {};
  const [target] = await resolveTargets(session, [text], 2).catch(rethrowWithoutPrefix);
  if (!target) return {};
  const { type, name } = target;
  const terms = [`kind=${type.kind}`, `apiVersion=${groupVersion(type)}`, `name=${name}`];
  return { fieldSelector: terms.map((term) => `involvedObject.${term}`).join(',') };
}

/** When the event last happened. */
const timeOf = ({ series, lastTimestamp, eventTime }: Event): string =>
  series?.lastObservedTime || lastTimestamp || eventTime || '';
