/** Reads and writes the tabs of the "Your cluster" page, which share one text with the reader's commands. */
import { YOUR_CLUSTER } from '../../../explain/course.ts';
import { type Files, programOfText, withFile } from '../../../runtime/card-text.ts';
import { fileNameOf } from '../../widgets/cell/source.ts';
import { COMMANDS_FILE } from '../../widgets/cluster/commands-text.ts';

export const FIRST_COMMAND = 'kubectl run nginx --image nginx';

const FIRST_TAB = fileNameOf(YOUR_CLUSTER.firstFile);

export function tabsIn(text: string): Files {
  const { [COMMANDS_FILE]: _, ...tabs } = programOfText(text, FIRST_TAB).files;
  return tabs;
}

export const withTabs = (text: string, tabs: Files): string =>
  Object.entries(tabs).reduce(
    (all, [name, content]) => withFile(all, name === FIRST_TAB ? undefined : name, content),
    text,
  );
