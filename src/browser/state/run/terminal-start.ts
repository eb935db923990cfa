/** Decides at which moment of a run the terminal's next command starts. */
import type { Moment, PictureMoment } from './run.ts';

/** What the page shows, and what the reader has asked of the terminal. */
export interface TerminalContext {
  readonly picture?: PictureMoment | undefined;
  /** Whether the map of the whole cluster covers the picture. */
  readonly isMapOpen?: boolean;
  /** The earlier moment that the reader has moved to on the map. */
  readonly mapMoment?: Moment | undefined;
  /** Whether the reader has pressed "Jump to the end" in a lesson. */
  readonly hasJumpedToEnd?: boolean;
  /** Whether the reader has moved the picture's time at the card. */
  readonly hasMovedPicture?: boolean;
  /** Whether the reader has switched from their edited run to the original, which has no verdict. */
  readonly showsOriginal?: boolean;
  /** Whether commands have changed the terminal's cluster. */
  readonly isClusterChanged?: boolean;
}

export type TerminalStart =
  | { readonly at: 'picture'; readonly picture: PictureMoment }
  | { readonly at: 'map'; readonly moment: Moment }
  /** The cluster goes on from where the program or the last command has left it. */
  | { readonly at: 'end'; readonly canReturn: boolean }
  /** Like `end`, but if the run gets a verdict, the cluster first runs on to the moment that it describes. */
  | { readonly at: 'verdict'; readonly canReturn: boolean };

/** In the result, `canReturn` says whether "Back to the picture" would lead to the picture's moment. */
export function chooseTerminalStart(context: TerminalContext): TerminalStart {
  const { isMapOpen, mapMoment, hasJumpedToEnd, hasMovedPicture, showsOriginal, isClusterChanged } = context;
  const picture = isMapOpen ? undefined : context.picture;
  const isInLesson = picture?.section === 'lesson';
  const followsPicture = isInLesson
    ? !hasJumpedToEnd
    : picture?.section === 'card' && hasMovedPicture === true;
  if (picture && followsPicture && !isClusterChanged) return { at: 'picture', picture };
  if (mapMoment) return { at: 'map', moment: mapMoment };
  const skipsVerdict = followsPicture || isMapOpen || showsOriginal;
  return { at: skipsVerdict ? 'end' : 'verdict', canReturn: isInLesson || followsPicture };
}
