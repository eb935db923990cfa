/** Prepares one file of a workshop task's solution for the slides, which highlight its changed lines. */
import { lineDiff } from '../../../explain/line-diff.ts';
import { isYaml } from '../../../runtime/card-text.ts';
import { ANSWER_ROWS } from '../../../workshop/agenda/answer-pages.ts';
import type { AnswerFile } from '../../../workshop/agenda/catalog.ts';

/** The line that stands for the omitted parts of an answer. */
const OMISSION = '// …';

/** Diffs `code` against the file's starting code, `original`. In a new file, all lines count as changed. */
export function buildAnswerFile(file: string, code: string, original = ''): AnswerFile {
  const changedLines = lineDiff(original, code)
    .filter(({ change }) => change !== 'removed')
    .flatMap(({ change, text }, index) =>
      change === 'added' && text !== '' && text !== OMISSION ? index : [],
    );
  return { file, code, changedLines };
}

/**
 * Prepares a repaired file for one slide, by cutting lines around the change. A repair may only delete YAML, which would
 * leave nothing to mark, so deleted lines stay as comments.
 */
export function buildRepairFile(file: string, code: string, original: string): AnswerFile {
  const lines = lineDiff(original, code).filter(({ change }) => change !== 'removed' || isYaml(file));
  const end = Math.max(ANSWER_ROWS, lines.findLastIndex(({ change }) => change !== 'same') + 1);
  const shown = lines.slice(end - ANSWER_ROWS, end);
  return {
    file,
    code: shown
      .map(({ change, text }) => (change === 'removed' ? text.replace(/\S/, '# $&') : text))
      .join('\n'),
    changedLines: shown.flatMap(({ change }, index) => (change === 'same' ? [] : index)),
  };
}

/**
 * Returns the top-level blocks of code that changed. If a block was removed, returns the whole program
 * instead.
 */
export function changedParagraphs(original: string, changed: string): string {
  const [before = [], after = []] = [original, changed].map((text) => text.split(/\n\n(?=\S)/));
  if (after.length < before.length) return changed;
  return after.filter((paragraph) => !before.includes(paragraph)).join(`\n\n${OMISSION}\n\n`);
}
