/** Saves a presentation's state in localStorage, so that a reload returns to the same slide. */
import { storedItem } from '../../browser/base/dom/browser-storage.ts';
import { agendaKey, SHOW_ITEM } from '../../browser/state/saved-work/agendas.ts';
import { readMarker } from '../../browser/state/saved-work/marker.ts';
import type { Catalog } from '../agenda/catalog.ts';
import { migrateShowState, type ShowStateV1 } from './migrate-state.ts';
import { createInitialState, type ShowState } from './show-state.ts';

const showItem = storedItem('localStorage', SHOW_ITEM);

function readSavedState(): ShowState | ShowStateV1 | null {
  try {
    return JSON.parse(showItem.read() ?? 'null');
  } catch {
    return null; // The item isn't JSON.
  }
}

/** Returns the saved state, or else the state at an agenda's first slide. */
export function loadShowState(catalog: Catalog): ShowState {
  const saved = readSavedState();
  if (saved?.version === 1) return migrateShowState(saved, catalog);
  // An instructor who has brought their work to a new browser wants the agenda that they've edited.
  const { texts } = readMarker();
  const first = catalog.agendas.find(({ id }) => texts.includes(agendaKey(id))) ?? catalog.agendas[0];
  return { ...createInitialState(first?.id ?? ''), ...(saved?.version === 2 && saved) };
}

export const loadEditedAgendas = (): ShowState['edited'] => readSavedState()?.edited ?? {};

export const saveShowState = (state: ShowState): void => void showItem.write(JSON.stringify(state));
