/** A run of the small control plane: the store's log, with a column for each writer, and the nodes below. */
import { createContext, type VNode } from 'preact';
import { useContext } from 'preact/hooks';
import type {
  Column,
  Command,
  Row,
  ShownPod,
  StoreLog,
} from '../../../../content/cells/small/driver/store-log.ts';
import { toYaml } from '../../../explain/object-text.ts';
import type { Output } from '../../../runtime/protocol.ts';
import { counted } from '../../base/words/count-words.ts';

/** A node with more Pods or free places than this only gives their number. */
const PLACES_SHOWN = 8;

/** The engine doesn't know this kind of view, since the small control plane is only a program in the book. */
export function storeLogIn(output: Output): StoreLog | undefined {
  const view: { kind: string } | undefined = output.kind === 'view' ? output.view : undefined;
  return view?.kind === 'store-log' ? (view as StoreLog) : undefined;
}

/** False on the page with the whole book, where nothing is folded, and each row's object would be too much. */
export const RowsCanOpen = createContext(true);

export function drawStoreLog(output: Output): VNode | undefined {
  const log = storeLogIn(output);
  return log && <StoreLogFigure log={log} />;
}

function StoreLogFigure({ log }: { readonly log: StoreLog }): VNode {
  const { columns, commands, folded, problem, nodes, waiting } = log;
  const draw = (some: readonly Command[]): VNode[] =>
    some.map((command, at) => <CommandRows key={at} command={command} columns={columns} />);
  const earlier = commands.slice(0, folded);
  const writes = earlier.flatMap(({ rows }) => rows).filter(({ revision }) => revision).length;
  return (
    <figure class="store-log" style={{ '--columns': Math.max(columns.length, 1) }}>
      <div class="sheet">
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
              {counted(folded, 'earlier command')}, with {counted(writes, 'write')}
            </summary>
            {draw(earlier)}
          </details>
        )}
        {draw(commands.slice(folded))}
        {problem && <p class="problem">{problem}</p>}
      </div>
      <div class="nodes">
        {nodes.map(({ name, pods, places }) => (
          <Tray key={name} name={name} tone="kubelet" pods={pods} free={places - pods.length} />
        ))}
        {waiting.length > 0 && <Tray name="no node" tone="quiet" pods={waiting} free={0} />}
      </div>
      <figcaption class="caption">
        Each numbered row is one write to the store.
        {useContext(RowsCanOpen) && ' Select it to see the object.'}
      </figcaption>
    </figure>
  );
}

interface CommandProps {
  readonly command: Command;
  readonly columns: readonly Column[];
}

function CommandRows({ command: { line, by, printed, rows, more }, columns }: CommandProps): VNode {
  return (
    <div class="command">
      <pre>
        <b>
          {by && `${by} `}$ {line}
        </b>
        {printed && `\n${printed}`}
      </pre>
      {rows.map((row, at) => (
        <WriteRow key={at} row={row} writer={columns[row.column]} />
      ))}
      {more > 0 && <p class="aside">… and {counted(more, 'more write')}</p>}
    </div>
  );
}

function WriteRow({ row, writer }: { readonly row: Row; readonly writer: Column | undefined }): VNode {
  const { revision, column, words, object, tone = writer?.tone } = row;
  const cells = (
    <>
      <small>{revision ?? '✗'}</small>
      <span class="write" data-tone={tone} style={{ '--column': column }}>
        <span class="visually-hidden">{writer?.title}: </span>
        <b aria-hidden="true">{writer?.title}: </b>
        {words}
      </span>
    </>
  );
  if (!useContext(RowsCanOpen) || !object) return <div class="row">{cells}</div>;
  return (
    <details>
      <summary class="row">{cells}</summary>
      <pre>{toYaml(object)}</pre>
    </details>
  );
}

interface TrayProps {
  readonly name: string;
  readonly tone: string;
  readonly pods: readonly ShownPod[];
  readonly free: number;
}

function Tray({ name, tone, pods, free }: TrayProps): VNode {
  return (
    <div class="tray" data-tone={tone}>
      <b>{name}</b>
      {pods.slice(0, PLACES_SHOWN).map(({ name, phase }) => (
        <span key={name} data-tone={phase === 'Running' ? 'good' : 'quiet'}>
          {name} <small>{phase}</small>
        </span>
      ))}
      {pods.length > PLACES_SHOWN && `and ${pods.length - PLACES_SHOWN} more`}
      {free > PLACES_SHOWN ? `room for ${free}` : Array.from({ length: free }, (_, at) => <i key={at} />)}
    </div>
  );
}
