/** Lists the lines of the reader's five files that moved nginx, and marks those that the reader wrote. */
import type { VNode } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { ChapterLog } from '../../../compact/chapters/chapter-log.ts';
import type { ChapterFile } from '../../../explain/chapters/chapters.ts';
import { firstCommands, rowsOf } from '../../../explain/chapters/cluster-at.ts';
import { type ChapterFiles, editedFiles } from '../../../explain/chapters/files.ts';
import { isSameCause, quoteCause, readTrip, type TripEntry } from '../../../explain/chapters/trip.ts';
import { changedLines } from '../../widgets/cell/source.ts';

interface Props {
  readonly log: ChapterLog;
  readonly files: ChapterFiles;
  readonly book: ChapterFiles;
  /** The moment that the picture shows, if it shows the trip. */
  readonly moment?: number | undefined;
  /** Plays one entry, or without a moment, all of them. The build leaves this out. */
  readonly onPlay?: (moment?: number) => void;
}

export function PodTrip({ log, files, book, moment = 0, onPlay }: Props): VNode {
  const entries = readTrip(firstCommands(log, 1), files);
  const cause = quoteCause(rowsOf(log)[moment - 1], files);
  const current = cause && entries.findLast((entry) => entry.moment <= moment && isSameCause(entry, cause));
  const list = useRef<HTMLOListElement>(null);
  useLayoutEffect(() => {
    const entry = list.current?.querySelector('[aria-current]');
    const top = entry?.getBoundingClientRect().top ?? 0;
    // Follow the trip down the list, unless the reader has scrolled elsewhere.
    if (top > 0 && top < innerHeight) entry?.scrollIntoView({ block: 'nearest' });
  }, [current?.moment]);

  const writtenIn = (file: ChapterFile): number[] => changedLines(book[file] ?? '', files[file] ?? '');
  const otherEdits = editedFiles(files, book).flatMap((file) => {
    const listed = entries
      .flatMap((entry) => (entry.file === file ? entry.lines : []))
      .map(({ number }) => number);
    const code = files[file]?.split('\n') ?? [];
    const lines = writtenIn(file).flatMap((number) =>
      listed.includes(number) ? [] : { number, text: code[number - 1] ?? '' },
    );
    return lines.length > 0 ? { file, lines, words: 'You also wrote this.' } : [];
  });
  const drawEntry = ({ file, lines, words }: Omit<TripEntry, 'moment'>): VNode => {
    const written = writtenIn(file);
    const indent = Math.min(...lines.map(({ text }) => text.search(/\S/)));
    return (
      <>
        <b>{file}</b> <span>{words}</span>
        {lines.map(({ number, text }) => (
          <code key={number}>
            {written.includes(number) ? (
              <ins title="You wrote this line">{text.slice(indent)}</ins>
            ) : (
              text.slice(indent)
            )}
          </code>
        ))}
      </>
    );
  };
  return (
    <>
      {onPlay && (
        <button type="button" class="main-button" onClick={() => onPlay()}>
          Follow nginx through my code
        </button>
      )}
      <ol ref={list} translate={false}>
        {entries.map((entry) => (
          <li key={entry.moment} aria-current={entry === current || undefined}>
            {onPlay ? (
              <button type="button" onClick={() => onPlay(entry.moment)}>
                {drawEntry(entry)}
              </button>
            ) : (
              <div>{drawEntry(entry)}</div>
            )}
          </li>
        ))}
        {otherEdits.map((edit) => (
          <li key={edit.file}>
            <div>{drawEntry(edit)}</div>
          </li>
        ))}
      </ol>
    </>
  );
}
