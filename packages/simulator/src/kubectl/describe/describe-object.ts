/**
 * The sections of `kubectl describe` that all kinds share, such as labels and events, and the fallback for
 * unknown kinds.
 */

import { goText } from '../../api/encoding/go-values.ts';
import { utf8 } from '../../api/encoding/utf8.ts';
import type { Condition, Event } from '../../api/generated/core-v1.ts';
import { isJsonObject, type KubeObject } from '../../api/object.ts';
import { sortByKey, sortedEntries } from '../../api/sorted-keys.ts';
import { age } from '../../api/tables.ts';
import { monthName, weekdayOf } from '../../sim/months.ts';
import { type Micros, parseRfc3339 } from '../../sim/time.ts';
import type { Json, StringMap } from '../cmd/records.ts';
import { truncateUtf8 } from '../printers/cut-text.ts';
import type { TabbedText } from './tabbed-text.ts';

const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';
const ANNOTATION_BYTES_MAX = 140;

/** Writes one label per line, sorted by key. */
export function writeLabels(text: TabbedText, title: string, labels: StringMap | undefined): void {
  const lines = sortedEntries(labels).map(([key, value]) => `${key}=${value}`);
  text.list(0, title, lines);
}

export function writeAnnotations(text: TabbedText, annotations?: StringMap, title = 'Annotations'): void {
  const shown = sortedEntries(annotations).filter(([key]) => key !== LAST_APPLIED);
  const lines = shown.flatMap(([key, whole]) => {
    const value = (whole ?? '').replace(/\n$/, '');
    const fits = utf8(`${key}: ${value}`).length <= ANNOTATION_BYTES_MAX && !value.includes('\n');
    return fits ? `${key}: ${value}` : [`${key}:`, ...value.split('\n').map((line) => `  ${truncate(line)}`)];
  });
  text.list(0, title, lines);
}

function truncate(line: string): string {
  const [bytes, max] = [utf8(line), ANNOTATION_BYTES_MAX - 2];
  return bytes.length > max ? `${truncateUtf8(bytes, max)}...` : line;
}

/** Formats a timestamp like Go's RFC1123Z: `Mon, 23 Nov 2026 21:20:09 +0000`. */
export function formatLongTime(time: string | null | undefined): string {
  const seconds = time ? parseRfc3339(time) : undefined;
  if (!time || seconds === undefined) return 'Mon, 01 Jan 0001 00:00:00 +0000';
  const [, year, month, day, clock] = /^(\d+)-(\d+)-(\d+)T([\d:]{8})/.exec(time) ?? [];
  return `${weekdayOf(seconds).slice(0, 3)}, ${day} ${monthName(month)} ${year} ${clock} +0000`;
}

export function writeConditionTable(
  text: TabbedText,
  title: string,
  conditions?: Partial<Condition>[],
): void {
  if (!conditions?.length) return;
  const rows = conditions.map((one) => [
    one.type,
    one.status,
    formatLongTime(one.lastTransitionTime),
    one.reason,
    one.message,
  ]);
  text.line(0, title);
  text.table(1, ['Type', 'Status', 'LastTransitionTime', 'Reason', 'Message'], rows);
}

export function writeEvents(text: TabbedText, events: readonly Event[], now: Micros): void {
  if (events.length === 0) return text.line(0, 'Events:\t<none>');
  text.flush();
  text.line(0, 'Events:\n  Type\tReason\tAge\tFrom\tMessage');
  text.line(1, '----\t------\t----\t----\t-------');
  // Events that only have an `eventTime` come first.
  for (const event of sortByKey(events, ({ lastTimestamp }) => sortableTime(lastTimestamp ?? ''))) {
    const { type, reason, message = '', source, reportingComponent, involvedObject } = event;
    const from = source?.component || reportingComponent || '';
    const about = involvedObject.fieldPath ? `${involvedObject.fieldPath}: ` : '';
    text.line(1, `${type}\t${reason}\t${formatEventAge(event, now)}\t${from}\t${about}${message.trim()}`);
  }
}

/** Strips the `Z` from a UTC timestamp, so that it sorts correctly with or without fractional seconds. */
export const sortableTime = (time: string): string => time.replace('Z', '');

/** Formats an event's age: `5m`, or `10s (x3 over 5m)` for a repeated event. */
export function formatEventAge(event: Event, now: Micros): string {
  const first = age(event.eventTime || event.firstTimestamp, now);
  if (event.series)
    return `${age(event.series.lastObservedTime, now)} (x${event.series.count} over ${first})`;
  const { count = 0 } = event;
  return count > 1 ? `${age(event.lastTimestamp, now)} (x${count} over ${first})` : first;
}

/** Describes an object of any kind by listing its fields. Source: `genericDescriber`. */
export function describeObject(text: TabbedText, object: KubeObject): void {
  const { apiVersion, kind, metadata, ...rest } = object;
  const { name, namespace, labels, annotations, managedFields: _, ...other } = metadata;
  text.line(0, `Name:\t${name}`);
  text.line(0, `Namespace:\t${namespace ?? ''}`);
  writeLabels(text, 'Labels', labels);
  writeAnnotations(text, annotations);
  writeFields(text, 0, { apiVersion, kind, metadata: other, ...rest });
}

function writeFields(text: TabbedText, level: number, value: Json): void {
  for (const [key, field] of sortedEntries(value)) {
    if (typeof field !== 'object' || field === null) {
      text.line(level, `${formatTitle(key)}:\t${goText(field)}`);
      continue;
    }
    text.line(level, `${formatTitle(key)}:`);
    for (const item of Array.isArray(field) ? field : [field]) {
      if (isJsonObject(item)) writeFields(text, level + 1, item);
      else text.line(level + 1, goText(item));
    }
  }
}

/**
 * Turns a field name into a title: `creationTimestamp` gives `Creation Timestamp`, and `uid` gives `UID`.
 * Source: `smartLabelFor`.
 */
function formatTitle(field: string): string {
  if (/[^A-Za-z-]/.test(field)) return field;
  // Two or more capitals stay together with a word that follows them, as in `HTTPPort`.
  const words = field.match(/[A-Z]{2,}[A-Z][a-z]+|[A-Z]?[a-z]+|[A-Z]+(?![a-z])|-+/g) ?? [];
  const capitalized = (word: string) => word.replace(/^./, (first) => first.toUpperCase());
  return words
    .map((word) => (/^(api|url|g?uid)$/i.test(word) ? word.toUpperCase() : capitalized(word)))
    .join(' ');
}
