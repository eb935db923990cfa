/**
 * Checks the style of a sentence about a run's outcome: it's short, has one bold part, and ends with a
 * period.
 */
import { expect } from 'vitest';

export function expectSentence(sentence: string | undefined): void {
  expect(sentence, 'one part between ** and **, and a period').toMatch(/^[^*]*\*\*[^*]+\*\*[^*]*\.$/);
  expect(sentence, 'it follows a comma or a colon').not.toMatch(/^(?:\*\*)?(?:The|An?|All|Your?|It|Both) /);
  expect(sentence, 'plain text, with every value filled in').not.toMatch(/`|\*\*undefined|NaN|\[object/);
  expect(sentence?.length, 'it fits on two lines').toBeLessThanOrEqual(140);
}
