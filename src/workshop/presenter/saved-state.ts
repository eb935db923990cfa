/** Saves a presentation's state in localStorage, so that a reload returns to the same slide. */
import { browserStorage } from '../../browser/base/dom/browser-storage.ts';
import { SHOW_ITEM } from '../../browser/state/saved-work/agendas.ts';
import { createInitialState, type ShowState } from './show-state.ts';

export function loadShowState(): ShowState | undefined {
  try {
    const saved: Partial<ShowState> | null = JSON.parse(browserStorage()?.getItem(SHOW_ITEM) ?? 'null');
    return saved?.version === 1 ? { ...createInitialState(''), ...saved } : undefined;
  } catch {
    return undefined; // The item isn't JSON.
  }
}

export function saveShowState(state: ShowState): void {
  try {
    localStorage.setItem(SHOW_ITEM, JSON.stringify(state));
  } catch {
    // Without storage, a reload goes back to the first slide.
  }
}
