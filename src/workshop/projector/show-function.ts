import type { Cell } from '../../browser/widgets/cell/cell.ts';
import { tabsOf } from '../../browser/widgets/cell/source.ts';
import { listFunctions } from '../../explain/chapters/functions.ts';

/**
 * Folds a chapter's card down to one function, and switches to the layout in one-function.css. If an edit
 * removes or renames that function, the whole file appears.
 */
export function showFunction({ source, text, tabs }: Cell, name: string): void {
  const findLines = (code: string) => listFunctions(code).find((each) => each.name === name)?.lines;
  const [file] = Object.entries(tabsOf(source, text.peek())).find(([, code]) => findLines(code)) ?? [];
  if (file) tabs.pick(file);
  tabs.foldTo(findLines);
  document.documentElement.dataset['projector'] = 'function';
}
