/** Turns the puzzles of "Your first day" into the workshop's tasks. Each is a stage of the same card. */
import { basename } from 'node:path';
import { type MdastNode, mdxToMdast } from 'satteri';
import {
  FIRST_DAY_KEY,
  type Puzzle,
  puzzleKey,
  puzzleName,
  puzzlePath,
  puzzles,
  puzzleTaskId,
} from '../../../explain/first-day/puzzles.ts';
import { bookTextAfter } from '../../../explain/first-day/repairs.ts';
import { fileIn, splitFiles } from '../../../runtime/card-text.ts';
import type { CatalogTask, TaskHint } from '../../../workshop/agenda/catalog.ts';
import { stageCardKey } from '../../../workshop/protocol/chapter-cards.ts';
import type { ClassContents } from '../../../workshop/protocol/contents.ts';
import { readCardText } from '../../programs/card-files.ts';
import { prerender } from '../../programs/prerender.ts';
import { attribute, childrenOf, componentNameOf, textOf } from '../mdx/mdx.ts';
import { readText } from '../read-text.ts';
import { buildRepairFile } from './answer-file.ts';
import { buildPuzzlePicture, toParagraphs } from './slide-parts.ts';

const cardKeyOf = ({ id }: Puzzle): string => stageCardKey(FIRST_DAY_KEY, id);

/** Returns the book's files before and after a puzzle's repair. Undefined for any other card of a class. */
export function readPuzzleTexts(cell: string): { start: string; solved: string } | undefined {
  const index = puzzles.findIndex((puzzle) => cardKeyOf(puzzle) === cell);
  const after = (count: number): string => bookTextAfter(readCardText(FIRST_DAY_KEY), count);
  return index < 0 ? undefined : { start: after(index), solved: after(index + 1) };
}

export async function buildPuzzleTask(puzzle: Puzzle): Promise<CatalogTask> {
  const { start = '', solved = '' } = readPuzzleTexts(cardKeyOf(puzzle)) ?? {};
  const { outputs } = await prerender(`content/cells/${FIRST_DAY_KEY}`, { text: start });
  const nodes = childrenOf(mdxToMdast(readText(`content/first-day/${puzzle.id}.mdx`)));
  const slots = nodes.filter((node) => componentNameOf(node) === 'Puzzle').flatMap(childrenOf);
  const slot = (name: string) => slots.filter((node) => attribute(node, 'slot') === name).flatMap(childrenOf);
  return {
    id: puzzleTaskId(puzzle),
    key: puzzleKey(puzzle),
    title: puzzleName(puzzle),
    text: puzzle.goal,
    symptom: outputs.flatMap((output) => (output.kind === 'view' ? output.text : [])).at(-1),
    path: puzzlePath(puzzle),
    cell: cardKeyOf(puzzle),
    hints: [toHint(slot('hint')), toHint(slot('repair'))],
    answer: Object.entries(splitFiles(solved).others).flatMap(([file, code]) =>
      code === fileIn(start, file) ? [] : buildRepairFile(file, code, fileIn(start, file) ?? ''),
    ),
    pictureStops: (await buildPuzzlePicture(puzzle)).map(({ name }) => name),
    notes: nodes.flatMap(toParagraphs).join('\n\n'),
  };
}

const toHint = (nodes: readonly MdastNode[]): TaskHint => ({
  text: nodes.flatMap((node) => (node.type === 'code' ? [] : toParagraphs(node))).join(' '),
  code: nodes.filter(({ type }) => type === 'code').map(textOf)[0],
});

/** Lists the puzzles' goals and cards, for the class server and the instructor's results. */
export function puzzlesInClass(): Pick<ClassContents, 'goals' | 'cards'> {
  return {
    goals: puzzles.map((puzzle) => ({
      cell: puzzleKey(puzzle),
      title: puzzleName(puzzle),
      step: 0,
      group: 'Your first day',
    })),
    cards: puzzles.map((puzzle, index) => ({
      cell: cardKeyOf(puzzle),
      title: puzzleName(puzzle),
      path: puzzlePath(puzzle),
      task: puzzleKey(puzzle),
      hiddenFiles: [
        basename(FIRST_DAY_KEY),
        ...puzzles.slice(index + 1).flatMap(({ newTab }) => newTab ?? []),
      ],
    })),
  };
}
