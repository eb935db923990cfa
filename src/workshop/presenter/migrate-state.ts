/** Migrates version 1 of a presentation's saved state, which identified rows and slides by their index. */
import type { Catalog } from '../agenda/catalog.ts';
import { parseSavedAgenda } from './own-mysteries.ts';
import { followEdit, slideKeysOfRow } from './position.ts';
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

/** The built-in agendas whose rows have changed since version 1, with the rows that its indexes refer to. */
const AGENDAS_V1: Readonly<Record<string, string>> = {
  'hands-on': `format: 1
title: The whole journey, hands-on
rows:
  - { show: join, minutes: 4 }
  - { show: story, minutes: 14 }
  - { ask: created, minutes: 3 }
  - { show: mutating-admission, minutes: 4 }
  - { task: workbench/mutate, minutes: 13 }
  - { ask: idle-but-full, minutes: 3 }
  - { show: score, minutes: 5 }
  - { task: contest, minutes: 22 }
  - { show: sync-pod, minutes: 4 }
  - { show: runc, minutes: 4 }
  - { ask: same-address, minutes: 3 }
  - { show: finale, minutes: 8 }
  - { show: end, minutes: 3 }`,
};

export function migrateShowState(saved: ShowStateV1, catalog: Catalog): ShowState {
  const { version, row: rowIndex, part, spentMs, extraMinutes, hintsShown, ...unchanged } = saved;
  const initial = createInitialState(saved.agenda, unchanged);
  const edited = initial.edited[saved.agenda];
  const text = edited ?? catalog.agendas.find(({ id }) => id === saved.agenda)?.text ?? '';
  const textBefore = edited ?? AGENDAS_V1[saved.agenda] ?? text;
  const [before, after] = [textBefore, text].map((each) => parseSavedAgenda(each, catalog));
  if (!before || !after || (rowIndex === 0 && !saved.clock)) return initial;

  const progress = Object.fromEntries(
    before.rows.map(({ key }, index) => [
      key,
      {
        spentMs: spentMs?.[index] ?? 0,
        extraMs: (extraMinutes?.[index] ?? 0) * MINUTE_MS,
        hintsShown: hintsShown?.[index] ?? 0,
      },
    ]),
  );
  const row = before.rows[rowIndex]?.key ?? 'end';
  // In version 1, the finale's second slide was the whole ranking.
  const slide = row === 'finale' && part > 0 ? 'ranking' : (slideKeysOfRow(before, row)[part] ?? '');
  return followEdit({ ...initial, ...unchanged, row, slide, progress }, { before, textBefore, after });
}
