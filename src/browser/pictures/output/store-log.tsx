/** Draws a log of commands and their writes to the object store, with a column for each component that writes. */
import { type ComponentChildren, createContext, type VNode } from 'preact';
import { useContext, useState } from 'preact/hooks';
import type { Column, Command, Note, Row, StoreLog } from '../../../compact/driver/store-log.ts';
import { toYaml } from '../../../explain/object-text.ts';
import { formatCount } from '../../../explain/wording/format-count.ts';
import type { ErrorActions } from './program-error.tsx';

/** Whether rows expand to show their object. False on the whole-book page, where all would be expanded. */
export const RowsCanOpen = createContext(true);

interface SheetProps extends Pick<ErrorActions, 'onLine'> {
  readonly log: StoreLog;
  /** The log from before the reader's edit. Rows that it lacks are marked as new. */
  readonly before?: StoreLog | undefined;
  /** The rows to mark as new, if the caller has already compared the runs. */
  readonly differing?: ReadonlySet<Row> | undefined;
  /** Whether to leave out a row of the command with the index `at`. */
  readonly hidesRow?: (row: Row, at: number) => boolean;
  /** Draws a control between a command's output and its rows. */
  readonly drawControl?: (at: number) => ComponentChildren;
  readonly onRemove?: ((index: number) => void) | undefined;
  /** How many of the first commands can't be removed. */
  readonly fixed?: number;
  /** Makes each row a button, instead of a fold with its object. `current` is the selected row. */
  readonly onSelect?: ((row: Row) => void) | undefined;
  readonly current?: Row | undefined;
  readonly drawNote?: (note: Note, line: string) => VNode;
}

/** Draws the commands and their writes. Must be inside an element with the class `store-log`. */
export function LogSheet(props: SheetProps): VNode {
  const { columns, commands, folded, problem, bug } = props.log;
  const drawn = commands.map((command, at) => <CommandRows key={at} {...props} command={command} at={at} />);
  const writes = commands
    .slice(0, folded)
    .flatMap(({ rows }) => rows)
    .filter(({ revision }) => revision).length;
  return (
    <div class="sheet" style={{ '--columns': Math.max(columns.length, 1) }}>
      <div class="writers" aria-hidden="true">
        {columns.map(({ title, tone }) => (
          <b key={title} data-tone={tone}>
            {title}
          </b>
        ))}
      </div>
      {folded > 0 && (
        <details class="earlier">
          <summary>
            {formatCount(folded, 'earlier command')}, with {formatCount(writes, 'write')}
          </summary>
          {drawn.slice(0, folded)}
        </details>
      )}
      {drawn.slice(folded)}
      {/* If `bug` is set, the summary above the log already reports the problem. */}
      {problem && !bug && <p class="problem">{problem}</p>}
    </div>
  );
}

interface CommandProps extends SheetProps {
  readonly command: Command;
  readonly at: number;
}

function CommandRows(props: CommandProps): VNode {
  const { log, before, command, at, fixed = 0, current, onRemove, onSelect, onLine, drawNote } = props;
  const { line, by, printed, failed, note, rows, more } = command;
  const isNew = (row: Row): boolean =>
    props.differing?.has(row) ??
    before?.commands[at]?.rows.every((old) => old.words !== row.words || old.admission !== row.admission) ??
    false;
  // Drop a row's detail if kubectl has already printed it, as for a refused request.
  const brief = (row: Row): Row => (printed.includes(row.detail ?? '') ? { ...row, detail: undefined } : row);
  return (
    <div class="command">
      <pre data-failed={failed || undefined}>
        <b>
          {by && `${by} `}$ {line}
        </b>
        {printed && '\n'}
        <span>{printed}</span>
      </pre>
      {onRemove && at >= fixed && (
        <button
          type="button"
          class="remove"
          aria-label={`Remove ${line}`}
          title="Remove"
          onClick={() => onRemove(at)}
        >
          ×
        </button>
      )}
      {props.drawControl?.(at)}
      {rows
        .filter((row) => !props.hidesRow?.(row, at))
        .map((row) => (
          <LogRow
            key={rows.indexOf(row)}
            row={brief(row)}
            writer={log.columns[row.column]}
            isNew={isNew(row)}
            isWrong={row.revision !== undefined && row.revision === log.wrongRevision}
            isCurrent={row === current}
            onSelect={onSelect && (() => onSelect(row))}
            onLine={onLine}
          />
        ))}
      {more > 0 && <p class="aside">… and {formatCount(more, 'more write')}</p>}
      {note && drawNote?.(note, command.line)}
    </div>
  );
}

interface RowProps extends Pick<ErrorActions, 'onLine'> {
  readonly row: Row;
  readonly writer: Column | undefined;
  readonly isNew: boolean;
  readonly isWrong: boolean;
  readonly isCurrent: boolean;
  readonly onSelect: (() => void) | undefined;
}

const signs = { refusal: '✗', log: '›', error: '!' } as const;

function LogRow({ row, writer, isNew, isWrong, isCurrent, onSelect, onLine }: RowProps): VNode {
  const { kind, revision, column, words, object, detail, admission, file, line, tone = writer?.tone } = row;
  // In the browser, only render an object once its row opens. Rendering all would slow down typing.
  const [hasObject, setHasObject] = useState(typeof document === 'undefined');
  const place = `${file}, line ${line}`;
  const cells = (
    <>
      <small>{revision ?? signs[kind ?? 'refusal']}</small>
      <span class="entry" data-kind={kind} style={{ '--column': column }}>
        <span class="write" data-tone={tone}>
          <span class="visually-hidden">{writer?.title}: </span>
          <b aria-hidden="true">{writer?.title}: </b>
          {words}
        </span>
        {isNew && <span class="visually-hidden"> (new with your edit)</span>}
        {isWrong && <span class="visually-hidden"> (the check fails here)</span>}
        {admission && (
          <small class="admission">
            {' '}
            {admission === 'refused' ? 'by admission' : `admission: ${admission}`}
          </small>
        )}
        {kind === 'error' && line !== undefined && (
          <small>
            {' '}
            {onLine ? (
              <button type="button" onClick={() => onLine(line, 1, file)}>
                {place}
              </button>
            ) : (
              place
            )}
          </small>
        )}
        {kind === 'refusal' && detail && <small> {detail}</small>}
      </span>
    </>
  );
  const classes = isNew ? 'row new' : 'row';
  const canOpen = useContext(RowsCanOpen);
  if (onSelect)
    return (
      <button type="button" class={classes} aria-current={isCurrent || undefined} onClick={onSelect}>
        {cells}
      </button>
    );
  if (!canOpen || !object) return <div class={classes}>{cells}</div>;
  return (
    <details onToggle={() => setHasObject(true)}>
      <summary class={classes} data-wrong={isWrong || undefined}>
        {cells}
      </summary>
      {hasObject && <pre>{toYaml(object)}</pre>}
    </details>
  );
}
