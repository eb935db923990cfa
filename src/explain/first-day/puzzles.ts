/**
 * The puzzles of "Your first day": seven faults in a row, on one Pod called intranet. This table also decides
 * where each puzzle comes among Part 2's steps. Each puzzle's text is in content/first-day.
 */

export interface Puzzle {
  /** The last part of the page's address. Saved marks and agendas have it too, so never change it. */
  readonly id: string;
  /** The end of the puzzle's name. Show it with `puzzleName`. */
  readonly question: string;
  /** What the Pod has achieved once the fault is repaired. */
  readonly station: string;
  /** The steps between the previous puzzle and this one. */
  readonly steps: readonly number[];
  /** The tab that the page opens with. */
  readonly tab: string;
  /** A tab that earlier puzzles don't show. */
  readonly newTab?: string;
  readonly goal: string;
}

/** The key of the card that all puzzles share. It's also the program's path, below content/cells. */
export const FIRST_DAY_KEY = 'first-day/intranet.ts';

export const puzzles: readonly Puzzle[] = [
  {
    id: 'connect',
    question: 'Why won’t kubectl connect?',
    station: 'Connected',
    steps: [1, 2, 3],
    tab: 'work.yaml',
    goal: 'Get kubectl to connect, and to check who answers.',
  },
  {
    id: 'forbidden',
    question: 'Why is intranet Forbidden?',
    station: 'Allowed',
    steps: [4, 5, 6],
    tab: 'pod.yaml',
    goal: 'Get the API server to agree that you may create intranet.',
  },
  {
    id: 'denied',
    question: 'Why is intranet denied?',
    station: 'Stored',
    steps: [7, 8, 9],
    tab: 'pod.yaml',
    goal: 'Get the API server to store intranet, within the company’s rules.',
  },
  {
    id: 'pending',
    question: 'Why is intranet Pending?',
    station: 'Node',
    steps: [10, 11, 12, 13],
    tab: 'pod.yaml',
    goal: 'Get intranet a node that it’s welcome on.',
  },
  {
    id: 'waiting',
    question: 'What is intranet waiting for?',
    station: 'Volumes',
    steps: [14, 15, 16],
    tab: 'pod.yaml',
    newTab: 'webhook.ts',
    goal: 'Get intranet past `ContainerCreating`, with everything that your team’s Pods need.',
  },
  {
    id: 'image',
    question: 'Why can’t intranet get its image?',
    station: 'Image',
    steps: [17, 18, 19],
    tab: 'pod.yaml',
    goal: 'Get the node to pull the image that the wiki names.',
  },
  {
    id: 'crash',
    question: 'Why doesn’t intranet answer?',
    station: 'Answers',
    steps: [20, 21, 22, 23],
    tab: 'pod.yaml',
    goal: 'Get intranet to run and answer, within the company’s rules.',
  },
];

/** Returns the name that a puzzle has everywhere, such as "Puzzle 4: Why is intranet Pending?" */
export const puzzleName = ({ id, question }: Puzzle): string =>
  `Puzzle ${puzzles.findIndex((each) => each.id === id) + 1}: ${question}`;

export const puzzlePath = ({ id }: Pick<Puzzle, 'id'>): string => `first-day/${id}/`;

/** Returns the ID by which an agenda names a puzzle, such as `first-day-pending`. */
export const puzzleTaskId = ({ id }: Pick<Puzzle, 'id'>): string => `first-day-${id}`;

/** Returns the key of a puzzle's solved mark, such as `goals/first-day-pending`. */
export const puzzleKey = (puzzle: Pick<Puzzle, 'id'>): string => `goals/${puzzleTaskId(puzzle)}`;

/** Returns the keys of the puzzles that come before the one with this ID. Empty for any other ID. */
export function puzzleKeysBefore(id: string | undefined): string[] {
  const index = puzzles.findIndex((puzzle) => puzzle.id === id);
  return puzzles.slice(0, Math.max(index, 0)).map(puzzleKey);
}
