export { ChapterClient as Client } from '../../../src/compact/chapters/chapter-client.ts';
