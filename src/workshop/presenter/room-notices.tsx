/** Warns the instructor when the participants' devices can't follow the current slide, and offers a fix. */
import type { VNode } from 'preact';
import type { TeachingSession } from './teaching.tsx';

export function RoomNotices({ teaching }: { readonly teaching: TeachingSession }): VNode | null {
  const { show, connectedInstructor: instructor } = teaching;
  const plan = instructor?.state.value?.plan;
  if (!instructor || !plan) return null;
  if (instructor.isIgnored)
    return (
      <div class="presenter-notice" role="alert">
        <p>
          <b>The room isn’t following this browser.</b> Another browser may be presenting. If you change the
          slide here, this one takes over.
        </p>
        <button type="button" class="plain-button" onClick={() => show.goTo(show.slide)}>
          Bring the room to this slide
        </button>
      </div>
    );
  const mystery = show.row.kind === 'task' && /^mysteries\/(.+)/.exec(show.row.task.id)?.[1];
  if (!mystery || [...plan.mysteries, ...plan.own].some(({ id }) => id === mystery)) return null;
  return (
    <p role="alert">
      People can’t open this task, because <code>mysteries/{mystery}.yaml</code> is missing or has a mistake.
      Check that file in the server’s folder.
    </p>
  );
}
