/** Runs before each Vitest file. No test changes the book's files, so what the build reads from them can be kept. */
import { countFileChange } from '../src/build/prerender/file-changes.ts';

countFileChange();
