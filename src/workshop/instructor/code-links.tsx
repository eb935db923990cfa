/** The instructor's Read and Project links for a participant's submission. */
import { createContext, type VNode } from 'preact';
import { useContext } from 'preact/hooks';
import type { ClassCard, Submission } from '../protocol/shared-code.ts';
import type { Instructor } from './instructor.ts';

/** The `target` of all Project links. They reuse one window, which can stay on the projector. */
export const PROJECTOR_WINDOW = 'one-pod-projector';

/**
 * Provides a function that shows a page of the book over the slides. Undefined unless the slides' window is
 * open.
 */
export const SlideOverlayContext = createContext<((path: string) => void) | undefined>(undefined);

export interface InstructorCardProps {
  readonly instructor: Instructor;
  readonly card: ClassCard;
}

export function CodeLinks({
  instructor,
  card,
  submission,
}: InstructorCardProps & { readonly submission: Submission }): VNode {
  const { id, name } = submission;
  const showOverSlides = useContext(SlideOverlayContext);
  const link = (label: string, path: string): VNode => (
    <a
      href={`../${path}`}
      target={PROJECTOR_WINDOW}
      aria-label={`${label}: ${name}`}
      onClick={(event) => {
        if (showOverSlides) event.preventDefault();
        showOverSlides?.(path);
      }}
    >
      {label}
    </a>
  );
  const unnamed = `${card.path}#submission/${id}`;
  return (
    <span class="code-links">
      <button
        type="button"
        aria-label={`Read: ${name}`}
        onClick={() => instructor.openSubmission(submission)}
      >
        Read
      </button>{' '}
      {link('Project', `${unnamed}/named`)} {link('Project unnamed', unnamed)}
    </span>
  );
}
