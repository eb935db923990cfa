/** Works out what a participant's page reports about the room's task. That's a state, and never its sentence. */
import {
  FIRST_DAY_KEY,
  type Puzzle,
  puzzleKey,
  puzzles,
  puzzleTaskId,
} from '../../explain/first-day/puzzles.ts';
import type { TaskStatus } from '../../explain/task-status.ts';
import { chapterOfCard, stageCardKey } from '../protocol/chapter-cards.ts';
import type { ActivityReport, RowLink } from '../protocol/room.ts';

/** The card on the participant's page that shares its draft with the task's. */
export interface OpenCard {
  /** The key by which the class knows the card, which names its chapter or puzzle. */
  readonly key: string;
  readonly statuses: readonly TaskStatus[];
  /** Whether the card's text has changed since the room reached the task, or since the page opened. */
  readonly isEdited: boolean;
}

/** The keys of the tasks that the participant has solved, and of those whose solution they've used. */
export interface Marks {
  readonly solved: readonly string[];
  readonly usedSolutions: readonly string[];
}

export function readActivity({ key, cell }: RowLink, card: OpenCard, marks: Marks): ActivityReport {
  const own = card.statuses.find((status) => status.key === key);
  const { state = 'not started' } = own ?? card.statuses[0] ?? {};
  // Only a task's mark makes it done, and someone else's code gets none.
  const activity = state === 'done' ? 'trying' : state;

  const assigned = puzzles.findIndex((puzzle) => puzzleKey(puzzle) === key);
  if (assigned >= 0) {
    const earlier = puzzles.slice(0, assigned);
    const open = earlier.find(({ id }) => stageCardKey(FIRST_DAY_KEY, id) === card.key);
    if (open && state !== 'done') return { activity, earlierTask: puzzleTaskId(open) };
    if (!open && !own) return {};
    const unrepaired = findUnrepaired(earlier, marks);
    return { activity: own ? activity : 'not started', earlierTask: unrepaired && puzzleTaskId(unrepaired) };
  }

  // An error in an earlier chapter also breaks the task's, but other work there isn't a start on the task.
  const [open = 0, wanted = 0] = [card.key, cell].map((each) => chapterOfCard(each)?.number);
  if (open > wanted) return {};
  if (state === 'has an error') return { activity };
  // A card judges all of its tasks at once, so the code for one task is often a near miss for the next.
  const isLeftOver =
    own !== card.statuses[0] || card.statuses.some((other) => other !== own && other.state === 'done');
  if (own) return { activity: isLeftOver && !card.isEdited ? 'not started' : activity };
  return { activity: open < wanted || state === 'not started' ? 'not started' : 'trying' };
}

/** Returns the first puzzle that still stops intranet. The button that applies earlier repairs uses solutions. */
const findUnrepaired = (earlier: readonly Puzzle[], { solved, usedSolutions }: Marks): Puzzle | undefined =>
  earlier
    .slice(earlier.findLastIndex((puzzle) => solved.includes(puzzleKey(puzzle))) + 1)
    .find((puzzle) => !usedSolutions.includes(puzzleKey(puzzle)));
