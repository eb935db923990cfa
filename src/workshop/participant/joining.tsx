/** The form for joining a class, which explains what data is sent, and the footer's Leave button. */
import '../../browser/base/dom/share-dialog.css';
import type { VNode } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { announce } from '../../browser/base/dom/announce.ts';
import type { Membership } from '../client/membership.ts';
import { memberName } from '../client/saved-member.ts';

const NAME_CHARS_MAX = 40;

export function Invitation({ membership }: { readonly membership: Membership }): VNode | null {
  const [name, setName] = useState('');
  const [isJoining, setJoining] = useState(false);
  const member = membership.member.value;
  if (member?.followsRoom || membership.hasDeclined.value) return null;
  const join = async (event: Event): Promise<void> => {
    event.preventDefault();
    if (isJoining) return;
    setJoining(true);
    await membership.join(name);
    setJoining(false);
    if (!membership.member.peek()) return;
    announce('You’ve joined the class.');
    moveFocusOn();
  };
  const decline = (): void => {
    membership.decline();
    moveFocusOn();
  };
  return (
    <form class="class-invitation" aria-label="Join the class" onSubmit={join}>
      <h2>{member ? `Join the class again, ${memberName(member)}?` : 'Join the class?'}</h2>
      <p>
        Your instructor will see your name, what you’ve solved, your votes and wrong answers, and where you
        opened the solution. During a task, they see whether you haven’t started, are trying, have an error,
        are close, are on an earlier puzzle, are done or are offline, and for how long.
      </p>
      <p>
        Your code and its errors stay here until you press a button to send them. Your instructor may then
        show that code to the room.
      </p>
      {!member && (
        <label>
          Name{' '}
          <input
            maxLength={NAME_CHARS_MAX}
            autocomplete="off"
            placeholder="optional"
            value={name}
            onInput={({ currentTarget }) => setName(currentTarget.value)}
          />
        </label>
      )}
      <button type="submit" class="main-button" aria-disabled={isJoining}>
        Join
      </button>
      <button type="button" onClick={decline}>
        Not now
      </button>
      <p aria-live="polite" aria-atomic="true">
        {membership.error.value || null}
      </p>
    </form>
  );
}

/**
 * Moves the focus off a button that's about to disappear: to the handout offer, or else to the main content.
 */
function moveFocusOn(): void {
  const next =
    document.querySelector<HTMLElement>('section.class-invitation button') ?? document.querySelector('main');
  next?.focus({ preventScroll: true });
}

export function MemberLine({ membership }: { readonly membership: Membership }): VNode | null {
  const confirmDialog = useRef<HTMLDialogElement>(null);
  const member = membership.member.value;
  if (!member) return <JoinLater membership={membership} />;
  const error = membership.error.value;
  const leave = async (): Promise<void> => {
    confirmDialog.current?.close();
    await membership.leave();
    if (membership.member.peek()) return;
    announce('You’ve left the class.');
    moveFocusOn();
  };
  return (
    <>
      <p class="class-membership">
        In the class as {memberName(member)}{' '}
        <button type="button" onClick={() => confirmDialog.current?.showModal()}>
          Leave
        </button>
        <span aria-live="polite" aria-atomic="true">
          {error && ` ${error}`}
        </span>
      </p>
      <dialog ref={confirmDialog} class="way-out" aria-label="Leave the class?">
        <h2>Leave the class?</h2>
        <p>
          Your instructor’s computer deletes your name, your results and votes, the code that you sent, and
          your place in the finale. You can’t undo that.
        </p>
        <p>If you’re done for today, close the tab instead. That keeps them all.</p>
        <div class="answers">
          <button type="button" class="main-button" onClick={() => confirmDialog.current?.close()}>
            Stay
          </button>
          <button type="button" class="plain-button" onClick={leave}>
            Leave and delete
          </button>
        </div>
      </dialog>
    </>
  );
}

function JoinLater({ membership }: { readonly membership: Membership }): VNode | null {
  if (!membership.hasDeclined.value) return null;
  const invite = (): void => {
    membership.hasDeclined.value = false;
    requestAnimationFrame(() => document.querySelector<HTMLElement>('form.class-invitation input')?.focus());
  };
  return (
    <p class="class-membership">
      <button type="button" onClick={invite}>
        Join the class
      </button>
    </p>
  );
}
