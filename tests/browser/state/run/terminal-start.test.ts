/** Tests at which moment of a run the terminal's next command starts. */
import { expect, test } from 'vitest';
import type { Moment, PictureMoment } from '../../../../src/browser/state/run/run.ts';
import {
  chooseTerminalStart,
  type TerminalContext,
  type TerminalStart,
} from '../../../../src/browser/state/run/terminal-start.ts';

const lesson: PictureMoment = { position: 40, isStored: true, section: 'lesson' };
const card: PictureMoment = { ...lesson, section: 'card' };
const ending: PictureMoment = { ...lesson, section: 'ending' };
const moment: Moment = { position: 7, time: '77 ms', words: 'node-1 wins' };

test.each<[string, TerminalContext, TerminalStart]>([
  ['on a page without a picture', {}, { at: 'verdict', canReturn: false }],
  ['in a lesson', { picture: lesson }, { at: 'picture', picture: lesson }],
  [
    'in a lesson, after a jump',
    { picture: lesson, hasJumpedToEnd: true },
    { at: 'verdict', canReturn: true },
  ],
  [
    'in a lesson, after a change',
    { picture: lesson, isClusterChanged: true },
    { at: 'end', canReturn: true },
  ],
  ['at the card', { picture: card }, { at: 'verdict', canReturn: false }],
  [
    'at the card, after a change',
    { picture: card, isClusterChanged: true },
    { at: 'verdict', canReturn: false },
  ],
  ['at the card’s original run', { picture: card, showsOriginal: true }, { at: 'end', canReturn: false }],
  ['at the card’s moved picture', { picture: card, hasMovedPicture: true }, { at: 'picture', picture: card }],
  [
    'at the card’s moved picture, after a jump in the lesson',
    { picture: card, hasMovedPicture: true, hasJumpedToEnd: true },
    { at: 'picture', picture: card },
  ],
  [
    'at the card’s moved picture, after a change',
    { picture: card, hasMovedPicture: true, isClusterChanged: true },
    { at: 'end', canReturn: true },
  ],
  ['at the ending', { picture: ending, hasMovedPicture: true }, { at: 'verdict', canReturn: false }],
  ['with the map over the picture', { picture: lesson, isMapOpen: true }, { at: 'end', canReturn: false }],
  ['at a moment on the map', { picture: lesson, isMapOpen: true, mapMoment: moment }, { at: 'map', moment }],
  ['at a moment on a page that only has a map', { mapMoment: moment }, { at: 'map', moment }],
])('chooseTerminalStart finds the moment %s', (_, context, start) => {
  expect(chooseTerminalStart(context)).toEqual(start);
});
