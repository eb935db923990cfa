/**
 * Makes the class's edition of the book replace a browser's offline copy, whose pages may not fit this server. A browser
 * installs a service worker whose script has changed, and with this line, that worker takes over at once (worker.js).
 */
import type { BookFiles } from '../../cli/site/book-files.ts';

const WORKER = 'service-worker.js';
const LINE = Buffer.from('self.hasClass = true;\n');

export const asClassEdition = (book: BookFiles): BookFiles => ({
  async about(path) {
    const about = await book.about(path);
    if (!about || path !== WORKER) return about;
    return { bytes: LINE.length + about.bytes, version: `${about.version}-class` };
  },
  async read(path) {
    const content = await book.read(path);
    return path === WORKER ? Buffer.concat([LINE, content]) : content;
  },
});
