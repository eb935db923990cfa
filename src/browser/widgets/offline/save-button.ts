/** The button in Contents that saves the book from a public host. Once it's pressed, it shows the progress. */
import { computed, effect, signal } from '@preact/signals';
import { announce } from '../../base/dom/announce.ts';
import {
  describeOfflineState,
  fetchSizeNote,
  offlineState,
  resumeSaving,
  saveForOffline,
} from './offline.ts';

export async function connectSaveButton(button: HTMLButtonElement): Promise<void> {
  const label = button.textContent;
  const sizeNote = signal('');
  const kind = computed(() => offlineState.value?.kind);
  const canSave = computed(() => kind.value === 'off' || kind.value === 'broken off');
  const text = computed(() => {
    const state = offlineState.value;
    if (!state || state.kind === 'off') return label + sizeNote.value;
    if (state.kind === 'broken off') return 'Saving was interrupted. Try again';
    return state.kind === 'impossible' ? `Can’t save the book. ${state.why}` : describeOfflineState(state);
  });
  effect(() => {
    button.textContent = text.value;
    // Unlike `disabled`, this keeps the focus on the button, and so keeps the menu open.
    button.setAttribute('aria-disabled', String(!canSave.value));
  });
  kind.subscribe(() => document.activeElement === button && announce(text.peek()));
  button.addEventListener('click', () => canSave.peek() && saveForOffline());
  await resumeSaving();
  if (canSave.peek()) sizeNote.value = await fetchSizeNote();
}
