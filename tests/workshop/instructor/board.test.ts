/** Tests how the contest's leaderboard is broadcast from the instructor's class view to the projector. */
import { signal } from '@preact/signals';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { type Board, broadcastBoard, receiveBoard } from '../../../src/workshop/instructor/board.ts';

beforeEach(() => {
  const open: { onmessage?: (event: { data: unknown }) => void }[] = [];
  // This fake BroadcastChannel delivers synchronously, so a test can tell that nothing was sent.
  class Channel {
    constructor() {
      open.push(this as object);
    }
    postMessage(data: unknown): void {
      for (const other of open) if (other !== this) other.onmessage?.({ data });
    }
  }
  vi.stubGlobal('BroadcastChannel', Channel);
});
afterEach(() => void vi.unstubAllGlobals());

const boardWith = (rest: number): Board => ({
  isFinale: false,
  isComplete: true,
  rows: [],
  placed: [],
  rest: `${rest}`,
});

/** Starts a receiver, and returns an array that collects every board that it gets. */
function openProjector(): (Board | undefined)[] {
  const shown: (Board | undefined)[] = [];
  receiveBoard((board) => void shown.push(board));
  return shown;
}

test('the projector receives each new leaderboard, and is cleared when the ranking is reset', () => {
  const board = signal<Board | undefined>(undefined);
  const shown = openProjector();
  broadcastBoard(() => board.value);
  for (const next of [boardWith(1), undefined, boardWith(3)]) board.value = next;
  expect(shown).toEqual([boardWith(1), undefined, boardWith(3)]);
});

test('a projector that opens late receives the leaderboard, and a class view without one doesn’t clear it', () => {
  broadcastBoard(() => boardWith(1));
  const first = openProjector();
  broadcastBoard(() => undefined);
  expect(first).toEqual([boardWith(1)]);
  expect(openProjector()).toEqual([boardWith(1)]);
  expect(first).toEqual([boardWith(1), boardWith(1)]);
});

test('two class views don’t respond to each other’s broadcasts', () => {
  const shown = openProjector();
  broadcastBoard(() => boardWith(1));
  broadcastBoard(() => boardWith(3));
  expect(shown).toEqual([boardWith(1), boardWith(3)]);
});
