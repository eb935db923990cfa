/** The agenda editor's preview of the slides of the row at the cursor. The class doesn't see it. */
import type { VNode } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { TextWithCode } from '../../browser/base/code/text-with-code.tsx';
import { formatCount } from '../../explain/wording/format-count.ts';
import type { Agenda, AgendaRow } from '../agenda/agenda.ts';
import type { Catalog } from '../agenda/catalog.ts';
import type { ParsedAgenda } from '../agenda/parse.ts';
import { buildSlides } from '../agenda/slides.ts';
import { Scaled } from '../slides/scaled.tsx';
import { SlideView } from '../slides/slide-view.tsx';

interface Props {
  /** The editor's text as an agenda. Undefined while it has mistakes. */
  readonly parsed: ParsedAgenda | undefined;
  readonly line: number;
  readonly catalog: Catalog;
}

export function RowPreview({ parsed, line, catalog }: Props): VNode {
  // A row is often invalid while it's being typed, so keep showing the last valid one.
  const lastValid = useRef<{ agenda: Agenda; index: number } | undefined>(undefined);
  if (parsed) lastValid.current = { agenda: parsed.agenda, index: parsed.rowAtLine(line) };
  const shown = lastValid.current;
  return (
    <section class="row-preview" aria-label="Preview" tabIndex={0}>
      {!parsed && <p>The preview continues once the mistakes are fixed.</p>}
      {shown && <RowSlides key={shown.index} {...shown} catalog={catalog} />}
    </section>
  );
}

interface SlidesProps {
  readonly agenda: Agenda;
  readonly index: number;
  readonly catalog: Catalog;
}

function RowSlides({ agenda, index, catalog }: SlidesProps): VNode {
  const { title, minutes } = agenda.rows[index] as AgendaRow;
  const slides = buildSlides(agenda).filter(({ row }) => row === index);
  const [fitByPart, setFitByPart] = useState<Readonly<Record<number, boolean>>>({});
  const recordFit = (part: number, fits: boolean): void =>
    setFitByPart((before) => (before[part] === fits ? before : { ...before, [part]: fits }));
  return (
    <>
      <p>
        <b>
          <TextWithCode of={title} />
        </b>{' '}
        ({formatCount(slides.length, 'slide')})
      </p>
      {slides.some(({ part }) => fitByPart[part] === false) && (
        <p role="alert">
          This row doesn’t fit on a slide, so its text gets too small to read. Shorten it, or split it into
          two rows.
        </p>
      )}
      {slides.map((slide) => (
        <div key={slide.part} class="row-preview-slide" inert>
          <Scaled>
            <SlideView
              catalog={catalog}
              agendaTitle={agenda.title}
              title={title}
              slide={slide}
              overlay={undefined}
              joinLine=""
              secondsLeft={60 * minutes}
              hintsShown={0}
              room={undefined}
              isPreview
              onFit={(fits) => recordFit(slide.part, fits)}
            />
          </Scaled>
        </div>
      ))}
    </>
  );
}
