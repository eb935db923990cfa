import { storeLogIn } from '../../../../src/browser/pictures/output/store-log.tsx';
import type { Check } from '../../../../src/explain/exercise/checks.ts';

/** These runs have no trace. An exercise's scenario judges the store's writes, and its log carries the results. */
export const check: Check = (_events, outputs = []) =>
  outputs.flatMap((output) => storeLogIn(output) ?? []).at(-1)?.checks ?? [
    { passed: false, words: 'The program ended before its commands had run.' },
  ];
