/**
 * Runs before each Vitest file, and turns on the build's cache of the book's files. A test that changes those
 * files has to call `countFileChange` to invalidate it.
 */
import { countFileChange } from '../src/generator/file-changes.ts';

countFileChange();
