/** A pure reducer from what the reader did on a step's page to the run that its picture shows, and to where controls and commands go. */

/**
 * A part of the page that has a run of its own. The card's is the reader's program, from “Try it” down to its output.
 * The others are copies of the book's program, and their names mark their runs in the store.
 */
export type Part = '#opening' | `#what-if-${number}` | 'card' | '#ending';

export const whatIfPart = (index: number): Part => `#what-if-${index + 1}`;

export interface ShownRun {
  /** The part in the middle of the screen. */
  readonly reading: Part;
  /** The part that the reader has worked with. It's shown until they scroll on. */
  readonly used?: {
    readonly part: Part;
    /** A command is `distant` if its cluster wasn't the one in the picture. */
    readonly by: 'hand' | 'command' | 'distant command';
  };
  readonly isProjected: boolean;
}

export type Action =
  /** `distance` is in px since the last use, and positive on the way down. `isUsedBelow`: that part begins in the screen's lower half. */
  | { readonly type: 'scrolled'; readonly to: Part; readonly distance: number; readonly isUsedBelow: boolean }
  /** The reader worked in the card, or pressed a what-if. */
  | { readonly type: 'used'; readonly part: Part }
  | { readonly type: 'moved a control' }
  /** This part's cluster has answered a command. */
  | { readonly type: 'answered'; readonly part: Part }
  /** Without a part, the reader has left the projector. */
  | { readonly type: 'projected'; readonly part: Part | undefined };

export const AT_THE_START: ShownRun = { reading: '#opening', isProjected: false };

/** A move of up to this many px is a finger or a trackpad that slipped. */
const SLIP = 24;

export function reduce(shown: ShownRun, action: Action): ShownRun {
  const { reading, used, isProjected } = shown;
  switch (action.type) {
    case 'scrolled': {
      const { to, distance, isUsedBelow } = action;
      if (isProjected) return shown;
      const stays = Math.abs(distance) <= SLIP || (distance > 0 && isUsedBelow);
      return stays ? { ...shown, reading: to } : { reading: to, isProjected };
    }
    case 'used':
      return { ...shown, used: { part: action.part, by: 'hand' } };
    case 'moved a control':
      return controlsChange(shown) === 'card' ? reduce(shown, { type: 'used', part: 'card' }) : shown;
    case 'answered': {
      const isDistant = action.part !== shownPart(shown) || used?.by === 'distant command';
      return { ...shown, used: { part: action.part, by: isDistant ? 'distant command' : 'command' } };
    }
    case 'projected':
      return { reading: action.part ?? reading, isProjected: action.part !== undefined };
  }
}

export const shownPart = ({ reading, used }: ShownRun): Part => used?.part ?? reading;

/** A copy only shows what commands did to its cluster right after one, so that it fits its text the rest of the time. */
export const showsCommandsOf = ({ used }: ShownRun, part: Part): boolean =>
  used?.part === part && used.by !== 'hand';

/** Whose program a control edits. It's only a copy next to that copy's own text. */
export function controlsChange(shown: ShownRun): Part {
  const part = shownPart(shown);
  return shown.isProjected || part === '#ending' || shown.used?.by === 'distant command' ? 'card' : part;
}

export interface Cluster {
  /** Undefined for another program's, such as an exercise's. */
  readonly part: Part | undefined;
  /** Commands have changed it. */
  readonly isChanged: boolean;
  /** The reader has run it, as opposed to the terminal needing one. */
  readonly isReaders: boolean;
}

/** Whether the next command stays with this cluster. If not, it goes to the run in the picture. */
export function commandsStay(shown: ShownRun, { part, isChanged, isReaders }: Cluster): boolean {
  if (part === undefined || part === shownPart(shown) || isChanged) return true;
  return part === 'card' && isReaders && !shownPart(shown).startsWith('#what-if');
}
