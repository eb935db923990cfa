import { expect, test } from 'vitest';
import { ReadingLine, type TextView } from '../../../../src/browser/widgets/close-up/reading-line.ts';

// The reading line is the height on the screen at which a cue in the text advances the picture.
const MIDDLE = 450;
const viewAt = (scrolled: number, firstCue = 300): TextView => ({
  scrolled,
  middle: MIDDLE,
  firstCue: firstCue - scrolled,
});

test.each([200, 450, 900])(
  'on page load, the reading line is above the text’s first cue at %i px',
  (firstCue) => {
    expect(new ReadingLine().update(viewAt(0, firstCue))).toBeLessThan(firstCue);
  },
);

test.each([80, 450, 800])(
  'a reading line that starts at %i px drifts to the middle without rewinding or jumping',
  (start) => {
    const line = new ReadingLine();
    line.startAt(start, 100);
    expect(line.update(viewAt(100))).toBe(start);
    let before = start + 100;
    for (let scrolled = 200; scrolled <= 2000; scrolled += 100) {
      const inText = line.update(viewAt(scrolled)) + scrolled;
      expect(inText - before).toBeGreaterThanOrEqual(0);
      expect(inText - before).toBeLessThanOrEqual(125);
      before = inText;
    }
    expect(line.update(viewAt(2000))).toBe(MIDDLE);
  },
);

test('scrolling back to the top resets the reading line', () => {
  const line = new ReadingLine();
  const onArrival = line.update(viewAt(0));
  line.startAt(800, 50);
  expect(line.update(viewAt(0))).toBe(onArrival);
});
