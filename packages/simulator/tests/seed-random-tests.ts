/** Runs before each Vitest file, and sets fast-check's default seed, so that random tests are repeatable. */
import * as fc from 'fast-check';

fc.configureGlobal({ seed: 36 });
