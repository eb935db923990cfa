import type { Cell } from '../../browser/widgets/cell/cell.ts';
import type { CellElement } from '../../browser/widgets/cell/cell-element.tsx';
import { draftKeyOf } from '../protocol/chapter-cards.ts';

/** Finds a class's card on this page. A chapter's key finds any chapter's card, as they share their draft. */
export const findCard = (key = ''): Cell | undefined =>
  (document.getElementById(draftKeyOf(key)) as CellElement | null)?.cell;
