/** Migrates version 1 of a presentation's saved state, which identified rows and slides by their index. */
import type { Catalog } from '../agenda/catalog.ts';
import { parseAgenda } from '../agenda/parse.ts';
import { withMysteriesNamedIn } from './own-mysteries.ts';
import { slideKeysOfRow } from './position.ts';
import { MINUTE_MS } from './schedule.ts';
import { createInitialState, type ShowState } from './show-state.ts';

type ByRowIndex = Readonly<Record<number, number>>;

export interface ShowStateV1
  extends Pick<ShowState, 'agenda' | 'edited' | 'overlay' | 'joinLine' | 'clock' | 'enteredMs'> {
  readonly version: 1;
  readonly row: number;
  readonly part: number;
  readonly spentMs?: ByRowIndex;
  readonly extraMinutes?: ByRowIndex;
  readonly hintsShown?: ByRowIndex;
}

export function migrateShowState(saved: ShowStateV1, catalog: Catalog): ShowState {
  const { version, row, part, spentMs, extraMinutes, hintsShown, ...unchanged } = saved;
  const initial = createInitialState(saved.agenda, unchanged);
  const text =
    initial.edited[saved.agenda] ?? catalog.agendas.find(({ id }) => id === saved.agenda)?.text ?? '';
  const parsed = parseAgenda(text, withMysteriesNamedIn(text, catalog));
  if (!saved.clock || !('agenda' in parsed)) return initial;
  const keys = parsed.agenda.rows.map(({ key }) => key);
  const progress = keys.map((key, index) => [
    key,
    {
      spentMs: spentMs?.[index] ?? 0,
      extraMs: (extraMinutes?.[index] ?? 0) * MINUTE_MS,
      hintsShown: hintsShown?.[index] ?? 0,
    },
  ]);
  const key = keys[row] ?? 'end';
  const slide = slideKeysOfRow(parsed.agenda, key)[part] ?? '';
  return { ...initial, ...unchanged, row: key, slide, progress: Object.fromEntries(progress) };
}
