/** What the instructor can do with a submission: read it, or project it. */
import type { VNode } from 'preact';
import type { ClassCard, Submission } from '../../../cli/workshop/class/shared-code.ts';
import type { Instructor } from './instructor.ts';

/** Every link opens in this window, so it can stay on the projector. */
export const PROJECTOR_WINDOW = 'one-pod-projector';

export interface CardProps {
  readonly instructor: Instructor;
  readonly card: ClassCard;
}

export function CodeLinks({
  instructor,
  card,
  submission,
}: CardProps & { readonly submission: Submission }): VNode {
  const { id, name } = submission;
  const href = `../${card.path}#submission/${id}`;
  return (
    <span class="code-links">
      <button type="button" aria-label={`Read: ${name}`} onClick={() => instructor.read(submission)}>
        Read
      </button>{' '}
      <a href={`${href}/named`} target={PROJECTOR_WINDOW} aria-label={`Project: ${name}`}>
        Project
      </a>{' '}
      <a href={href} target={PROJECTOR_WINDOW} aria-label={`Project unnamed: ${name}`}>
        Project unnamed
      </a>
    </span>
  );
}
