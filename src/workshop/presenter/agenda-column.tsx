/** The presenter's left column, which lists the agenda's rows. Clicking a row jumps to its first slide. */
import type { VNode } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { TextWithCode } from '../../browser/base/code/text-with-code.tsx';
import { savedImages } from '../../browser/state/saved-work/images.ts';
import { formatCount } from '../../explain/wording/format-count.ts';
import { type AgendaRow, formatClock, totalMinutes } from '../agenda/agenda.ts';
import { listRowWarnings } from '../agenda/warnings.ts';
import { DELETED_ROW_KEY } from './position.ts';
import type { Slideshow } from './show.ts';
import { progressOf, type ShowState } from './show-state.ts';
import { startAgenda } from './start-agenda.tsx';

export function AgendaColumn({ show, onEdit }: { readonly show: Slideshow; onEdit(): void }): VNode {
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
        {agenda.rows.map((each, row) => (
          <li key={row}>
            <button
              type="button"
              aria-current={row === slide.row ? 'step' : undefined}
              onClick={() => show.goTo({ row, part: 0 })}
            >
              <time>{formatClock(each.start)}</time>{' '}
              <span>
                <TextWithCode of={each.title} /> <small>{describeStatus(each, state)}</small>
              </span>
            </button>
          </li>
        ))}
      </ol>
      <p>
        <span>{formatCount(totalMinutes(agenda), 'minute')}</span>
        <button type="button" class="link-button" onClick={onEdit}>
          Edit this agenda
        </button>
        <a href={`../workshop/handout/#for/${file.id}`} target="_blank" rel="noopener">
          Print the handout
        </a>
        {state.clock && (
          <button type="button" class="link-button" onClick={() => startAgenda(show, file.id)}>
            Start over
          </button>
        )}
      </p>
    </nav>
  );
}

function describeStatus(row: AgendaRow, state: ShowState): string {
  const { key, isOptional } = row;
  if (key === DELETED_ROW_KEY) return 'deleted, and shown until you move on';
  if (progressOf(state, key).isSkipped) return 'skipped';
  if (listRowWarnings(row, savedImages.value).length > 0) return 'has a warning';
  return isOptional ? 'optional' : '';
}
