/** The instructor's Read and Project links for a participant's submission, and for the ranking. */
import { createContext, type RenderableProps, type VNode } from 'preact';
import { useContext } from 'preact/hooks';
import { isMysteryKey } from '../../explain/mystery-keys.ts';
import type { ClassCard, Submission } from '../protocol/shared-code.ts';
import type { SlideOverlay } from '../slides/slide-props.ts';
import type { Instructor } from './instructor.ts';

/** The `target` of all Project links. They reuse one window, which can stay on the projector. */
const PROJECTOR_WINDOW = 'one-pod-projector';

/** Provides a function that shows an overlay on the slides. Undefined unless the slides' window is open. */
export const SlideOverlayContext = createContext<((overlay: SlideOverlay) => void) | undefined>(undefined);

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
  const link = (label: string, path: string): VNode => (
    <ProjectLink href={`../${path}`} overlay={{ kind: 'code', path }} aria-label={`${label}: ${name}`}>
      {label}
    </ProjectLink>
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
      {!isMysteryKey(card.cell) && (
        <>
          {link('Project', `${unnamed}/named`)} {link('Project unnamed', unnamed)}
        </>
      )}
      {submission.isOutdated && <span class="note"> They solved it after sending this.</span>}
    </span>
  );
}

interface ProjectLinkProps {
  readonly href: string;
  readonly overlay: SlideOverlay;
  readonly 'aria-label'?: string;
}

/** A link that shows `overlay` in the slides' window. Without that window, it opens `href` in another. */
export function ProjectLink({
  overlay,
  href,
  children,
  ...attributes
}: RenderableProps<ProjectLinkProps>): VNode {
  const showOverSlides = useContext(SlideOverlayContext);
  const project = (event: Event): void => {
    if (!showOverSlides) return;
    event.preventDefault();
    showOverSlides(overlay);
  };
  return (
    <a {...attributes} href={href} target={PROJECTOR_WINDOW} onClick={project}>
      {children}
    </a>
  );
}
