/** Opens a workbench with what the reader has changed in its lesson. The lesson's link asks for that with `#from-lesson`. */
import { listed } from '../../../engine/display/listed.ts';
import { lessonKey, workbenches, workbenchKey } from '../../../explain/workbenches.ts';
import { cellsIn } from '../../widgets/cell/cell-element.tsx';
import { loadPlaces } from '../../widgets/cell/load-places.ts';
import { lessonWork } from './lesson-work.ts';

export async function bringLessonAlong(): Promise<void> {
  // A reload must not replace what's been typed since.
  history.replaceState(history.state, '', location.pathname + location.search);
  const cell = cellsIn(document)[0]?.cell;
  const workbench = workbenches.find((each) => workbenchKey(each) === cell?.source.key);
  if (!cell || !workbench) return;
  const [saved, places = {}] = await Promise.all([cell.keep(), loadPlaces(cell.source)]);
  const lesson = (await saved?.work.history(lessonKey(workbench)))?.at(-1);
  if (!lesson || lesson.reason === 'reset') return;
  const [current, { original }] = [cell.text.peek(), cell.source];
  const work = lessonWork(workbench, { lesson: lesson.text, current, original }, places);
  if (!work) return;
  await cell.change(work.text, 'restored');
  const words = `Your ${listed(work.files)} from step ${cell.step}`;
  cell.notices.show(
    'lesson',
    work.replacesWork
      ? {
          tone: 'warning',
          words: `${words} replaced what you had here.`,
          actions: [{ label: 'Undo', press: () => void cell.write(current, 'undone') }],
        }
      : { tone: 'plain', words: `${words} came along.` },
  );
}
