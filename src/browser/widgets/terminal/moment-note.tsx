/** The row below the terminal's output, which says at which moment of the run commands answer. */
import type { ComponentChildren } from 'preact';
import type { PageStore } from '../../state/run/page-store.ts';
import type { PageRun, PictureMoment } from '../../state/run/run.ts';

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

export function describeMoment(store: PageStore): Note | undefined {
  const start = store.terminalStart.value;
  if (start.at === 'map')
    return {
      text: `You're at ${start.moment.time}: ${start.moment.words}. Commands show that moment. Change something, and a new run starts from here.`,
      action: { label: 'Back to now', press: () => (store.moment.value = undefined) },
    };
  if (start.at === 'picture')
    return {
      text: 'Commands answer at the picture’s moment.',
      action: { label: 'Jump to the end', press: () => store.jumpToEnd() },
    };
  if (store.isRunOutdated.value) return { text: 'Commands go to a run of an earlier version of your files.' };
  const picture = store.pictureMoment.value;
  if (!picture || store.isMapOpen.value) return undefined;
  const text = store.isClusterChanged.value
    ? 'Commands go to the cluster that you’ve changed.'
    : describeEnd(picture, store.run.value, start.at === 'verdict');
  if (!start.canReturn) return { text };
  return { text, action: { label: 'Back to the picture', press: () => store.returnToPicture() } };
}

function describeEnd(
  { position, verdictMinutes }: PictureMoment,
  run: PageRun | undefined,
  isAtVerdict: boolean,
): string {
  if (isAtVerdict && verdictMinutes)
    return `Commands answer later than the picture, ${verdictMinutes} minutes after the end of the program.`;
  const isLater = run !== undefined && position < run.programEvents;
  return `Commands answer ${isLater ? 'later than the picture, ' : ''}at the end of the program.`;
}
