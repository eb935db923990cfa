/** The note of a single slide, which the presenter shows above the notes of its row. */
import type { Catalog } from '../agenda/catalog.ts';
import type { SlideContent } from '../agenda/slides.ts';

export function noteOf(slide: SlideContent, { sceneNotes }: Pick<Catalog, 'sceneNotes'>): string | undefined {
  switch (slide.kind) {
    case 'scene':
      return sceneNotes?.[slide.scene];
    case 'guess':
    case 'outcome': {
      const answer = slide.step.whatIfs[slide.whatIf]?.answer;
      return answer && `The answer: ${answer}`;
    }
    default:
      return undefined;
  }
}
