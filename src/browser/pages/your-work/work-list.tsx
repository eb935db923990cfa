/** Lists each program that the reader has changed or solved, and their images, on the "Your work" page. */

import type { VNode } from 'preact';
import { PLAYGROUND } from '../../../explain/playground.ts';
import { kindOfKey } from '../../../explain/progress-keys.ts';
import { formatCount } from '../../../explain/wording/format-count.ts';
import { type ExportedWork, hasNoCard, type WorkPlace } from '../../state/saved-work/all-work.ts';
import { CLUSTER_NOTES } from '../../state/saved-work/cluster-notes.ts';
import { isPassedText } from '../../state/saved-work/passed-texts.ts';
import { type Revision, revisionKeyOf } from '../../state/saved-work/revision.ts';
import { isTerminalFile } from '../../state/saved-work/terminal-files.ts';

/** Where each program is in the book, by its key. */
export type CellPlaces = Readonly<Record<string, WorkPlace & { readonly href: string }>>;

interface WorkListProps {
  readonly contents: ExportedWork;
  readonly places: CellPlaces;
  readonly onRestore: (cell: string, text: string) => void;
}

export function WorkList({ contents, places, onRestore }: WorkListProps): VNode {
  const { revisions, solved } = contents;
  const cells = [...new Set([...revisions, ...solved].map(({ cell }) => cell))]
    .filter(
      (cell) =>
        Object.hasOwn(places, cell) ||
        (!['goal', 'question'].includes(kindOfKey(cell)) && !isPassedText(cell) && cell !== CLUSTER_NOTES),
    )
    .sort();
  const imageNames = contents.images?.map(({ name }) => name).join(', ');
  return (
    <ul data-part="list" role="list">
      {cells.map((cell) => {
        const versions = revisions.filter((revision) => revision.cell === cell);
        const newest = versions.at(-1);
        const place = Object.hasOwn(places, cell) ? places[cell] : undefined;
        const details = [
          newest &&
            !isTerminalFile(cell) &&
            `${formatCount(versions.length, 'version')}, last changed ${timeOf(newest.at)}`,
          solved.some((one) => one.cell === cell) && 'solved',
        ];
        return (
          <li key={cell}>
            <code>{cell}</code> {place && <a href={place.href}>{place.title}</a>}
            <small>{details.filter(Boolean).join('; ')}</small>
            {/* A mystery's page has no card, but a program may be saved under its key. */}
            {(!place || kindOfKey(cell) === 'mystery') &&
              versions
                .filter(({ text }) => text !== '')
                .toReversed()
                .map((version) => <Version key={revisionKeyOf(version)} {...version} />)}
            {/* Programs in a card are restored with its History button. Other texts get buttons here. */}
            {hasNoCard(cell) &&
              otherTexts(versions).map(([text, at]) => (
                <button key={text} type="button" class="plain-button" onClick={() => onRestore(cell, text)}>
                  Restore the version from {timeOf(at)}
                </button>
              ))}
          </li>
        );
      })}
      {imageNames && (
        <li>
          Your agendas’ images <small>{imageNames}</small>
        </li>
      )}
    </ul>
  );
}

/** Shows one version of a text that has no page to read it on. */
const Version = ({ cell, began, at, text }: Revision): VNode => (
  <details>
    <summary>Version from {timeOf(at)}</summary>
    {PROGRAM_KEY.test(cell) && (
      <a href={`../${PLAYGROUND.path}#version/${began}/${cell}`}>Open in the Playground</a>
    )}
    <pre translate={false}>{text}</pre>
  </details>
);

/** Matches a program's key, such as `handoff/scores.ts`, but not `Prompt: web.yaml` or `Lab: main.ts`. */
const PROGRAM_KEY = /^[\w./-]+$/;

/** Each text other than the current one, with the last time at which it was saved. */
const otherTexts = (versions: readonly Revision[]): (readonly [text: string, at: number])[] =>
  [...new Map(versions.map(({ text, at }) => [text, at]))].filter(
    ([text]) => text !== '' && text !== versions.at(-1)?.text,
  );

const timeOf = (at: number): string => new Date(at).toLocaleString();
