/** Draws the edited card's run in another step's picture, without animation, and says what differs. */
import type { ComponentChildren } from 'preact';
import { useMemo } from 'preact/hooks';
import { createClock } from '../../../pictures/clock/clock.ts';
import { withMarkedNames } from '../../../pictures/close-ups/caption-names.tsx';
import { stopsOf } from '../../../pictures/close-ups/scene.ts';
import { Caption, Stage } from '../../../pictures/close-ups/stage.tsx';
import type { LaterPicture } from '../step-runs.ts';

interface Props {
  readonly picture: LaterPicture;
  /** The address of the later step's page. Undefined if the picture is this step's, of another Pod. */
  readonly url: string | undefined;
}

const EXCERPT_MAX = 4;

export function LaterPictureView({ picture, url }: Props): ComponentChildren {
  const { step, closeUp, scene, caption, excerpt = [] } = picture;
  const lines =
    excerpt.length > EXCERPT_MAX
      ? [...excerpt.slice(0, EXCERPT_MAX - 1), `… and ${excerpt.length - EXCERPT_MAX + 1} more lines`]
      : excerpt;
  const clock = useMemo(() => createClock(stopsOf(closeUp, scene)), [scene]);
  const stage = { closeUp, scene, clock };
  return (
    <>
      <div class="close-up-picture">
        <Stage key={step} {...stage} />
        {lines.length > 0 && (
          <ul class="later-excerpt" aria-label="Changed lines" translate={false}>
            {lines.map((line) => (
              <li key={line} title={line} data-added={line.startsWith('+') || undefined}>
                {line}
              </li>
            ))}
          </ul>
        )}
      </div>
      <p class="close-up-caption later-caption">
        <span>
          {caption ? withMarkedNames(caption) : <Caption {...stage} />}{' '}
          {url && <a href={url}>Read step {step}</a>}
        </span>
      </p>
    </>
  );
}
