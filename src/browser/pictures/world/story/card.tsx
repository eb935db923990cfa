/** An overlay on the story's picture, with the object's most important YAML lines and who wrote each. */

import { documentAt, type StoryAuthor } from '../../../../explain/story/story.ts';
import { memo } from '../../shapes/memo.tsx';
import type { Tone } from '../../shapes/tone.ts';
import type { StoryFrame, StoryScript } from './frame.ts';

const authors: Readonly<Record<StoryAuthor, readonly [name: string, tone: Tone]>> = {
  kubectl: ['kubectl', 'kubectl'],
  server: ['API server', 'server'],
  reader: ['your webhook', 'reader'],
  controller: ['controller', 'scheduler'],
  scheduler: ['scheduler', 'scheduler'],
  kubelet: ['kubelet', 'kubelet'],
};

export interface CardContent {
  readonly heading: string;
  readonly where: string;
  readonly rows: readonly { readonly text: string; readonly author: StoryAuthor; readonly isNew: boolean }[];
}

/**
 * Returns the overlay's content, or undefined until kubectl has built the object. Lines added after
 * `sceneStart` are marked as new.
 */
export function buildCardContent(
  { story }: StoryScript,
  { moment }: StoryFrame,
  sceneStart: number,
): CardContent | undefined {
  const { share, now } = moment;
  const { passage } = story;
  if (!passage || share('build') < 1) return undefined;
  // Admission takes under a millisecond, so reveal its lines by animation progress, not by simulated time.
  const isChecking = share('carry') === 0;
  const beatOf: Partial<Record<StoryAuthor, string>> = { kubectl: 'build', server: 'fill', reader: 'hook' };
  const checkedAt = passage.gates.findLast(({ at }) => at !== undefined)?.at ?? passage.sentAt;
  const { kind, lines } = documentAt(story, isChecking ? checkedAt : now);
  const rows = lines
    .filter(({ isKey, author }) => isKey && (!isChecking || share(beatOf[author]) > 0.7))
    .toSorted((a, b) => a.at - b.at)
    .map(({ text, author, at }) => ({
      text: text.trim().replace(/^- /, ''),
      author,
      isNew: at > sceneStart,
    }));
  const isStored =
    share('save') > 0.66 &&
    (kind !== story.podPassage?.kind || now >= (story.podPassage.storedAt ?? Number.NaN));
  const where = isStored
    ? 'stored in etcd'
    : share('enter') > 0
      ? 'in the API server'
      : share('send') > 0
        ? 'on its way'
        : 'on your laptop';
  return { heading: kind, where, rows };
}

export const DocumentCard = memo<CardContent & { onOpen: (() => void) | undefined }>(
  ({ heading, where, rows, onOpen }) => (
    <div class="world-card">
      <div>
        <p class="world-card-heading">
          <b>{heading}</b> <span>{where}</span>
          {onOpen && (
            <button type="button" onClick={onOpen} aria-label={`Open the whole ${heading}`}>
              Open
            </button>
          )}
        </p>
        {rows.map(({ text, author, isNew }, row) => (
          <p key={row} data-tone={authors[author][1]} data-new={isNew ? '' : undefined}>
            <code>{text}</code>
            {author !== rows[row - 1]?.author && <span>{authors[author][0]}</span>}
          </p>
        ))}
      </div>
    </div>
  ),
);
