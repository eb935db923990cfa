/** Finds the task that a slide is about. The rankings and the finale are about the contest. */
import { type Catalog, type CatalogTask, CONTEST_TASK_ID } from './catalog.ts';
import type { SlideContent } from './slides.ts';

export function taskOf(slide: SlideContent, { tasks }: Catalog): CatalogTask | undefined {
  switch (slide.kind) {
    case 'task':
      return slide.task;
    case 'last-call':
    case 'ranking':
    case 'podium':
      return tasks.find(({ id }) => id === CONTEST_TASK_ID);
    default:
      return undefined;
  }
}
