/** Reads nginx's way through the reader's five files, for the end of chapter 5. */
import type { ChapterLog, ChapterRow } from '../../compact/chapters/chapter-log.ts';
import { readCause } from './cause.ts';
import type { ChapterFile } from './chapters.ts';
import { rowsOf } from './cluster-at.ts';
import type { ChapterFiles } from './files.ts';
import type { Shot } from './shot.ts';

export interface CauseLines {
  readonly file: ChapterFile;
  /** Without comments and empty lines. The list is empty if the browser named no line. */
  readonly lines: readonly { readonly number: number; readonly text: string }[];
}

export interface TripEntry extends CauseLines {
  readonly moment: number;
  readonly words: string;
}

/** Returns the reader's code that caused a row. */
export function quoteCause(row: ChapterRow | undefined, files: ChapterFiles): CauseLines | undefined {
  const cause = row && readCause(row, files);
  if (!cause) return undefined;
  const { from, to } = cause.lines ?? { from: 1, to: 0 };
  // A watch's statement includes its whole callback, whose lines have events of their own.
  const last = row.event?.type === 'watched' ? Math.min(from, to) : to;
  const all = (files[cause.file] ?? '').split(/\r?\n/).map((text, at) => ({ number: at + 1, text }));
  return {
    file: cause.file,
    lines: all.slice(from - 1, last).filter(({ text }) => !/^\s*(\/\/|$)/.test(text)),
  };
}

/** Lists each piece of code that caused an event, once, with its first event. */
export function readTrip(log: ChapterLog, files: ChapterFiles): TripEntry[] {
  const entries = rowsOf(log).flatMap((row, at) => {
    const cause = row.event && quoteCause(row, files);
    return cause ? { ...cause, moment: at + 1, words: row.words } : [];
  });
  return entries.filter(
    (entry) => entry.lines.length === 0 || entry === entries.find((each) => isSameCause(each, entry)),
  );
}

export const isSameCause = (a: CauseLines, b: CauseLines): boolean =>
  a.file === b.file && a.lines[0]?.number === b.lines[0]?.number;

/** Returns the shot that shows a row's event best. */
export function shotOf({ event }: ChapterRow): Shot {
  if (event?.type === 'runtime') return `node of ${event.pod}`;
  if (event?.type === 'sent') return 'kubectl';
  if (event?.type === 'scored') return 'scheduler';
  if (event?.type === 'status-dropped') return 'admission';
  const sender = event && ('by' in event ? event.by : 'to' in event ? event.to : undefined);
  return ({ kubectl: 'admission', scheduler: 'scheduler', kubelet: 'whole' } as const)[
    sender?.part ?? 'kubelet'
  ];
}
