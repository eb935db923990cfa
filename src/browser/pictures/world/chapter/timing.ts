import type { ChapterRow } from '../../../../compact/chapters/chapter-log.ts';

/** A write takes effect after this share of its row's time, which leaves time for reading the result. */
export const EFFECT_SHARE = 0.75;

/** Returns how long a row of a chapter's log takes to play. */
export function rowDurationMs({ event }: ChapterRow): number {
  switch (event?.type) {
    case undefined:
      return 60;
    case 'sent':
    case 'stopped':
    case 'started':
      return 500;
    case 'watched':
      return 1000;
    case 'status-dropped':
    case 'mutated':
    case 'scored':
      return 700;
    case 'rejected':
      return 1200;
    case 'stored':
      return { kubectl: 800, scheduler: 1000, kubelet: 850 }[event.by.part];
    case 'deleted':
      return 1000;
    case 'runtime':
      return 400;
    case 'curl':
      return event.node ? 1600 : 300;
  }
}
