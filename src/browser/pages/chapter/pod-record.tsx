/** Draws a Pod as the database has it at the picture's moment. Each field names the file that wrote it. */
import type { VNode } from 'preact';
import { rowsOf } from '../../../explain/chapters/cluster-at.ts';
import {
  findOldValues,
  RECORD_FIELDS,
  type RecordEntry,
  readRecords,
} from '../../../explain/chapters/pod-record.ts';
import type { PicturedRun } from './pictured-run.ts';

interface Props {
  readonly run: PicturedRun;
  readonly pod: string;
  /** The default is the end of the run. */
  readonly moment?: number | undefined;
  readonly onChoose?: ((pod: string) => void) | undefined;
}

export function PodRecord({ run: { log, bookLog, isOld }, pod, moment, onChoose }: Props): VNode {
  const records = readRecords(log, moment);
  const stored = [...records].flatMap(([name, { state }]) => (state === 'stored' ? name : []));
  // An empty record keeps its room, so that the log doesn't move when the Pod arrives.
  if (!stored.includes(pod)) return <div class="pod-record" />;
  const entries = records.get(pod)?.entries ?? [];
  // The two runs only line up at their ends.
  const isAtEnd = (moment ?? Infinity) >= rowsOf(log).length;
  const old = bookLog && isAtEnd ? findOldValues(records.get(pod), readRecords(bookLog).get(pod)) : [];
  return (
    <section class="pod-record" tabIndex={0} aria-label="The stored Pod" data-old={isOld || undefined}>
      <p>
        <b>In the database</b>
        <select
          aria-label="Pod"
          translate={false}
          value={pod}
          disabled={!onChoose}
          onChange={({ currentTarget }) => onChoose?.(currentTarget.value)}
        >
          {stored.map((name) => (
            <option key={name}>{name}</option>
          ))}
        </select>
      </p>
      <dl translate={false}>
        {[...new Set([...RECORD_FIELDS, ...[...entries, ...old].map(({ field }) => field)])].map((field) => {
          const own = entries.filter((entry) => entry.field === field);
          const lost = old.filter((was) => was.field === field && !own.some(({ path }) => path === was.path));
          return (
            <div key={field}>
              <dt>{field}</dt>
              {own.map((entry) => (
                <Value
                  key={`${pod} ${entry.path}`}
                  entry={entry}
                  was={old.find(({ path }) => path === entry.path)?.value}
                  isNew={entry.moment === moment}
                />
              ))}
              {lost.map(({ path, value }) => (
                <Value key={path} was={value} />
              ))}
              {own.length + lost.length === 0 && <Value />}
            </div>
          );
        })}
      </dl>
    </section>
  );
}

interface ValueProps {
  /** Missing if the field is empty. */
  readonly entry?: RecordEntry;
  /** The value without the reader's edit, if that differs. An empty text means that there was none. */
  readonly was?: string | undefined;
  /** Whether the latest event has written it. */
  readonly isNew?: boolean;
}

const Value = ({ entry, was, isNew }: ValueProps): VNode => (
  <dd data-tone={entry?.part} data-new={isNew || undefined}>
    {entry ? <code>{entry.value}</code> : <span class="visually-hidden">empty</span>}
    {was === '' && <mark> new</mark>}
    {was && (
      <mark>
        <span class="visually-hidden"> instead of </span>
        <s>{was}</s>
      </mark>
    )}
    {entry && (
      <small>
        <span class="visually-hidden"> written by </span>
        {entry.writer}
      </small>
    )}
  </dd>
);
