/** Runs before each Vitest file. What the build reads is kept, until a test that changes files counts that. */
import { countFileChange } from '../src/build/prerender/file-changes.ts';

countFileChange();
