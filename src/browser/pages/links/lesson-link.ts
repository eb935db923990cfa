/**
 * Builds and parses the URL hash of the link from a lesson to its workbench. On `file:` URLs, Firefox gives
 * each page separate storage, so there the hash also carries the lesson's code.
 */

const FROM_LESSON = '#from-lesson';
const isFromFile = (): boolean => location.protocol === 'file:';

export const buildLessonHash = (lesson: string): string =>
  isFromFile() ? `${FROM_LESSON}?${new URLSearchParams({ text: lesson })}` : FROM_LESSON;

export const parseLessonHash = (hash: string): string | undefined =>
  (isFromFile() && new URLSearchParams(hash.slice(FROM_LESSON.length)).get('text')) || undefined;
