/** What a lesson's link brings along to its workbench. */
import { lessonKey, type Workbench, workbenchKey } from '../../../explain/workbenches.ts';
import { type Files, fileIn, joinFiles, splitFiles } from '../../../runtime/card-text.ts';
import { type Places, type Settings, settingsIn, withSettings } from '../../pictures/close-ups/settings.ts';
import { homeOf } from '../../state/saved-work/home.ts';
import { fileNameOf } from '../../widgets/cell/source.ts';

/** The cards' texts, each with all of its files. */
export interface Texts {
  readonly lesson: string;
  /** What the workbench has now, and what it has in the book. */
  readonly current: string;
  readonly original: string;
}

export interface LessonWork {
  /** The workbench's new text. */
  readonly text: string;
  /** The names of the files that came from the lesson. */
  readonly files: readonly string[];
  /** The reader had changed one of them on the workbench. */
  readonly replacesWork: boolean;
}

/** These settings are part of the reader's plugin or webhook. The others set up the lesson's cluster and its Pod. */
const OWN_SETTINGS = ['favorite', 'yourWeight', 'reinvokes'];

/** Undefined if the reader has changed nothing that the workbench lacks. */
export function lessonWork(workbench: Workbench, texts: Texts, places: Places): LessonWork | undefined {
  const [lesson, current, book] = [
    splitFiles(texts.lesson),
    splitFiles(texts.current),
    splitFiles(texts.original),
  ];
  const program = changedProgram(workbench, texts, places) ?? current.first;
  const yaml: Files = Object.fromEntries(
    Object.entries(lesson.others).filter(
      ([name, text]) =>
        !workbench.lessonFiles.includes(name) && text !== book.others[name] && text !== current.others[name],
    ),
  );
  const isNewProgram = program !== current.first;
  const files = [...(isNewProgram ? [fileNameOf(lessonKey(workbench))] : []), ...Object.keys(yaml)];
  if (files.length === 0) return undefined;
  return {
    text: joinFiles({ first: program, others: { ...book.others, ...current.others, ...yaml } }),
    files,
    replacesWork:
      (isNewProgram && hasOwnCode(texts, places)) ||
      Object.keys(yaml).some((name) => current.others[name] !== book.others[name]),
  };
}

/** The whole program comes along, because the reader's function may need their helpers and imports. */
function changedProgram(
  workbench: Workbench,
  { lesson, current, original }: Texts,
  places: Places,
): string | undefined {
  const withSettingsOf = (text: string, except: readonly string[]): string =>
    fileIn(withSettings(lesson, { ...settingsExcept(except, text, places), busyDay: true }, places)) ?? '';
  if (bare(withSettingsOf(original, ['favorite'])) === bare(fileIn(original))) return undefined;
  // In the oldest programs, Busy day is a constant.
  const program = withSettings(withSettingsOf(current, OWN_SETTINGS), { busyDay: true });
  if (homeOf(lessonKey(workbench), program) === workbenchKey(workbench)) return program;
  // The reader has edited away the line that Busy day changes, so only their function comes along.
  const own = OWN_FUNCTION.exec(program)?.[0];
  return own && fileIn(current)?.replace(OWN_FUNCTION, () => own);
}

/** Whether the workbench's program has more changes than the settings that it keeps. */
function hasOwnCode({ current, original }: Texts, places: Places): boolean {
  return (
    fileIn(current) !== fileIn(withSettings(original, settingsExcept(OWN_SETTINGS, current, places), places))
  );
}

const settingsExcept = (names: readonly string[], text: string, places: Places): Settings =>
  Object.fromEntries(Object.entries(settingsIn(text, places)).filter(([name]) => !names.includes(name)));

/** Without comments and spaces. */
const bare = (code = ''): string => code.replace(/(?<!\S)\/\/.*|\s/g, '');

const OWN_FUNCTION = /^(?:async )?function (?:score|filter|review)\([\s\S]*?^\}/m;
