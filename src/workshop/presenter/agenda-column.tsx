/** The presenter's left column, which lists the agenda's rows. Clicking a row jumps to its first slide. */
import type { VNode } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { Words } from '../../browser/base/code/words.tsx';
import { counted } from '../../browser/base/words/count-words.ts';
import { clockOf, minutesOf } from '../agenda/agenda.ts';
import type { Show } from './show.ts';

export function AgendaColumn({ show, onEdit }: { readonly show: Show; onEdit(): void }): VNode {
  const { agenda, slide, file, state } = show;
  const list = useRef<HTMLOListElement>(null);
  useLayoutEffect(() => {
    const rows = list.current as HTMLElement;
    const current = rows.children[slide.row] as HTMLElement;
    rows.scrollTop = current.offsetTop - rows.clientHeight / 2;
  }, [slide.row]);
  return (
    <nav class="agenda-column" aria-label="Rows of the agenda">
      <ol role="list" ref={list}>
        {agenda.rows.map(({ title, start, isOptional }, row) => (
          <li key={row}>
            <button
              type="button"
              aria-current={row === slide.row ? 'step' : undefined}
              onClick={() => show.goTo({ row, part: 0 })}
            >
              <time>{clockOf(start)}</time>{' '}
              <span>
                <Words of={title} /> {isOptional && <small>optional</small>}
              </span>
            </button>
          </li>
        ))}
      </ol>
      <p>
        <span>{counted(minutesOf(agenda), 'minute')}</span>
        <button type="button" class="link-button" onClick={onEdit}>
          Edit this agenda
        </button>
        <a href={`../workshop/handout/#for/${file.id}`} target="_blank" rel="noopener">
          Print the handout
        </a>
        {state.clock && (
          <button type="button" class="link-button" onClick={() => show.start(file.id)}>
            Start over
          </button>
        )}
      </p>
    </nav>
  );
}
