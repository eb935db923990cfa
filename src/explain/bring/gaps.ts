import type { ChapterLog } from '../../compact/chapters/chapter-log.ts';
import { code, formatList } from '../words.ts';

/** Names the edited files that a run's gaps come from, as in "`admission.ts`:". It's empty if commands caused them. */
export function labelGaps({
  log,
  edited,
}: {
  readonly log: ChapterLog;
  readonly edited: readonly string[];
}): string {
  const files = edited.filter((each) => log.gaps?.some(({ file }) => file === each));
  return files.length > 0 ? `${formatList(files.map(code))}:` : '';
}
