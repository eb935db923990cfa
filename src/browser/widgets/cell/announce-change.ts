/** Tells a screen reader which lines a button, such as "Make this change", has edited. */

import { describeChangedLines } from '../../../explain/change/changed-lines.ts';
import { announce } from '../../base/dom/announce.ts';
import { type CellSource, fileNameOf, firstFileOf } from './source.ts';

export function announceChange(source: CellSource, before: string, after: string): void {
  const description = describeChangedLines(before, after, fileNameOf(firstFileOf(source)));
  if (description) announce(description);
}
