/** The row above the terminal's input, which says at which moment of the run commands answer. */
import type { ComponentChildren } from 'preact';
import type { PageStore } from '../../state/run/page-store.ts';

interface Note {
  readonly text: string;
  readonly action?: { readonly label: string; press(): void };
}

export function MomentNote({
  store,
  isBusy,
}: {
  readonly store: PageStore;
  readonly isBusy: boolean;
}): ComponentChildren {
  const note = describeMoment(store);
  // Only announce what a command or the note's button changes. Scrolling through the text changes the note too.
  const followsPress = isBusy || document.activeElement?.closest('#terminal .moment');
  return (
    <p class="moment" hidden={!note}>
      <span aria-live={followsPress ? 'polite' : 'off'} aria-atomic="true">
        {note?.text}
      </span>
      {note?.action && (
        <button type="button" disabled={isBusy} onClick={note.action.press}>
          {note.action.label}
        </button>
      )}
    </p>
  );
}

function describeMoment(store: PageStore): Note | undefined {
  const onMap = store.moment.value;
  if (onMap)
    return {
      text: `You're at ${onMap.time}: ${onMap.words}. Commands show that moment. Change something, and a new run starts from here.`,
      action: { label: 'Back to now', press: () => (store.moment.value = undefined) },
    };
  if (store.isAtPicture.value)
    return {
      text: 'Commands answer at the picture’s moment.',
      action: { label: 'Jump to the end', press: () => store.jumpToEnd() },
    };
  const section = store.isMapOpen.value ? undefined : store.pictureMoment.value?.section;
  const minutes = store.outcomeMoment.value?.minutes;
  const end = minutes
    ? `${minutes} minutes after the end of the program`
    : `at the end of the ${section === 'card' ? 'program' : 'run'}`;
  const text = store.isClusterChanged.value
    ? 'Commands go to the cluster that you’ve changed.'
    : `Commands answer ${end}.`;
  if (section === 'lesson' || (section && store.followsPicture.value))
    return { text, action: { label: 'Back to the picture', press: () => store.returnToPicture() } };
  return section && { text };
}
