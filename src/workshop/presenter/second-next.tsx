/** Asks for a second Next, in both windows, because the projector's may be the only one that's open. */
import type { VNode } from 'preact';
import type { TeachingSession } from './teaching.tsx';
import './second-next.css';

export const SecondNextPrompt = ({ teaching }: { readonly teaching: TeachingSession }): VNode | null =>
  teaching.show.isWaitingForSecondNext(teaching.now.value) ? (
    <p class="second-next" role="alert">
      The task has time left. To end it now, press Next again.
    </p>
  ) : null;
