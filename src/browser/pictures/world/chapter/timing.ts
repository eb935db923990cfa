import type { ChapterRow } from '../../../../compact/chapters/chapter-log.ts';

/** Returns how long a row of a chapter's log takes to play. */
export function rowDurationMs({ event }: ChapterRow): number {
  switch (event?.type) {
    case undefined:
    case 'sent':
    case 'watched':
    case 'stopped':
    case 'started':
      return 60;
    case 'status-dropped':
    case 'mutated':
      return 700;
    case 'rejected':
    case 'scored':
      return 1200;
    case 'stored':
      return { kubectl: 800, scheduler: 1300, kubelet: 850 }[event.by.part];
    case 'deleted':
      return 1600;
    case 'runtime':
      return 400;
    case 'curl':
      return event.node ? 1600 : 300;
  }
}
