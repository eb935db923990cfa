/** The keys of the title page's programs, the Lab's programs, and the mystery that the reader is writing. */
import { joinFiles, splitFiles } from '../../../runtime/card-text.ts';

export const storyKey = (name: string): string => `story/${name}.ts`;
export const labKey = (file: string): string => `Lab: ${file}`;
export const MYSTERY_KEY = 'Mystery: your own';

export const isStoryKey = (key: string): boolean => key.startsWith('story/');

/** Whether the text is edited in the Lab or in the mystery editor, which have no card and no History button. */
export const isEditorKey = (key: string): boolean => key === MYSTERY_KEY || key.startsWith(labKey(''));

/** Whether the text is always one file, even if a line looks like a file separator. */
export const isOneFile = (key: string): boolean => isStoryKey(key) || isEditorKey(key);

/**
 * Converts a story's program, which is one file that ends with a newline, to a card's text (card-text.ts).
 */
export const textOfStoryFile = (file: string): string =>
  joinFiles({ first: file.replace(/\n$/, ''), others: {} });
export const storyFileOf = (text: string): string => `${splitFiles(text).first}\n`;
