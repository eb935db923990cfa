/**
 * A pure reducer for a step's page. From the reader's actions, it decides which run the picture shows, and
 * which program the controls and terminal commands apply to.
 */
import { keepsUsedPart, type ScrollSinceUse } from './used-part.ts';

/**
 * A part of the page that has its own run. 'card' is the reader's program, from “Try it” down to its output.
 * The others run copies of the book's program, and their names identify those runs in the store. A what-if is
 * a button in the text that runs the program with other settings.
 */
export type PagePart = '#opening' | `#what-if-${number}` | 'card' | '#ending';

export const whatIfPart = (index: number): PagePart => `#what-if-${index + 1}`;

export interface ShownRun {
  /** The part in the middle of the screen. */
  readonly reading: PagePart;
  /** The part that the reader last interacted with. It overrides `reading` until they scroll away. */
  readonly used?: {
    readonly part: PagePart;
    /**
     * How the part was used. 'hand' is an edit or a click. A 'distant command' went to a cluster that the
     * picture wasn't showing.
     */
    readonly by: 'hand' | 'command' | 'distant command';
    /** Whether the reader was at the card when they sent it a command. */
    readonly isAtCard?: boolean;
  };
  readonly isProjected: boolean;
}

export type ShownRunAction =
  | ({ readonly type: 'scrolled'; readonly to: PagePart } & ScrollSinceUse)
  /** The reader worked in the card, or pressed a what-if. */
  | { readonly type: 'used'; readonly part: PagePart }
  | { readonly type: 'moved a control' }
  /** This part's cluster has answered a command. */
  | { readonly type: 'answered'; readonly part: PagePart }
  /** The terminal follows the picture again, so earlier commands no longer choose the picture's run. */
  | { readonly type: 'returned' }
  /** Projector mode now shows this part. Undefined means that the reader has left projector mode. */
  | { readonly type: 'projected'; readonly part: PagePart | undefined };

export const INITIAL_SHOWN_RUN: ShownRun = { reading: '#opening', isProjected: false };

export function reduce(shown: ShownRun, action: ShownRunAction): ShownRun {
  const { reading, used, isProjected } = shown;
  switch (action.type) {
    case 'scrolled':
      if (isProjected) return shown;
      return keepsUsedPart(action) ? { ...shown, reading: action.to } : { reading: action.to, isProjected };
    case 'used':
      return { ...shown, used: { part: action.part, by: 'hand' } };
    case 'moved a control':
      return controlledPart(shown) === 'card' ? reduce(shown, { type: 'used', part: 'card' }) : shown;
    case 'answered': {
      const isDistant = action.part !== shownPart(shown) || used?.by === 'distant command';
      const isAtCard = action.part === 'card' && sectionOf(shown) === 'card';
      return {
        ...shown,
        used: { part: action.part, by: isDistant ? 'distant command' : 'command', isAtCard },
      };
    }
    case 'returned':
      return used?.by === 'hand' || used?.isAtCard ? shown : { reading, isProjected };
    case 'projected':
      return { reading: action.part ?? reading, isProjected: action.part !== undefined };
  }
}

export const shownPart = ({ reading, used }: ShownRun): PagePart => used?.part ?? reading;

/** Returns whether the reader is above the card, at it, or below it. */
export function sectionOf({ reading, used }: ShownRun): 'lesson' | 'card' | 'ending' {
  if (reading === 'card' || used?.isAtCard || (used?.part === 'card' && used.by === 'hand')) return 'card';
  return reading === '#ending' ? 'ending' : 'lesson';
}

/**
 * Whether a part's picture includes the effects of commands. It only does right after a command, so that it
 * matches the lesson's text otherwise.
 */
export const showsCommandsOf = ({ used }: ShownRun, part: PagePart): boolean =>
  used?.part === part && used.by !== 'hand';

/**
 * Returns the part whose program the controls edit: the shown part while the reader is at its text, or else
 * the card. At the ending and on the projector, it's always the card.
 */
export function controlledPart(shown: ShownRun): PagePart {
  const part = shownPart(shown);
  return shown.isProjected || part === '#ending' || shown.used?.by === 'distant command' ? 'card' : part;
}

export interface TerminalCluster {
  /** The part whose run created the cluster. Undefined for any other program, such as an exercise. */
  readonly part: PagePart | undefined;
  /** Whether commands have modified the cluster. */
  readonly isChanged: boolean;
  /** Whether the reader started the run, as opposed to the terminal starting one to get a cluster. */
  readonly isReaders: boolean;
}

/**
 * Whether the terminal's next command goes to its current cluster. If not, it goes to the run in the picture.
 */
export function shouldKeepCluster(shown: ShownRun, { part, isChanged, isReaders }: TerminalCluster): boolean {
  if (part === undefined || part === shownPart(shown) || isChanged) return true;
  return part === 'card' && isReaders && !shownPart(shown).startsWith('#what-if');
}
