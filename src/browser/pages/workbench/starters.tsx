/**
 * Offers a workbench's starters (example plugins, hooks or policies to build on) in a menu, and as buttons
 * until the code is edited.
 */

import type { VNode } from 'preact';
import { fileIn } from '../../../runtime/card-text.ts';
import { loadForAction } from '../../base/loading/load.ts';
import type { Cell } from '../../widgets/cell/cell.ts';
import type { Starter } from '../../widgets/cell/source.ts';
import { Dropdown } from './dropdown.tsx';

const BUTTONS_MAX = 3;

export const startWith = async (cell: Cell, starter: Starter): Promise<void> =>
  (await loadForAction('the starter', () => import('./choose-starter.ts')))?.chooseStarter(cell, starter);

interface ButtonsProps {
  readonly starters: readonly Starter[];
  /** Undefined until the page's script has loaded. */
  readonly onChoose: ((starter: Starter) => void) | undefined;
}

export function StarterButtons({ starters, onChoose }: ButtonsProps): VNode {
  return (
    <fieldset class="starter-buttons" aria-label="Starters">
      {starters.slice(0, BUTTONS_MAX).map((starter) => (
        <button key={starter.title} type="button" disabled={!onChoose} onClick={() => onChoose?.(starter)}>
          {starter.title}
        </button>
      ))}
    </fieldset>
  );
}

/** The menu of starters. It marks the one that's currently in the card. */
export function Starters({ cell }: { readonly cell: Cell }): VNode {
  const { starters = [] } = cell.source;
  const isUsed = ({ tab, files }: Starter): boolean => fileIn(cell.text.value, tab) === files[tab];
  return (
    <Dropdown class="starter-menu" label="Starters">
      {starters.map((starter) => (
        <button
          key={starter.title}
          type="button"
          aria-current={isUsed(starter)}
          onClick={() => void startWith(cell, starter)}
        >
          {starter.title}
        </button>
      ))}
    </Dropdown>
  );
}
