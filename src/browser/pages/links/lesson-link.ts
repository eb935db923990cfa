/**
 * The hash of a lesson's link to its workbench. From a file, Firefox gives each page its own storage, so there the hash
 * holds the lesson's text.
 */

const FROM_LESSON = '#from-lesson';
const isFromFile = (): boolean => location.protocol === 'file:';

export const hashFor = (lesson: string): string =>
  isFromFile() ? `${FROM_LESSON}?${new URLSearchParams({ text: lesson })}` : FROM_LESSON;

export const carriedBy = (hash: string): string | undefined =>
  (isFromFile() && new URLSearchParams(hash.slice(FROM_LESSON.length)).get('text')) || undefined;
