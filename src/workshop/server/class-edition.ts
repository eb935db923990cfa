/**
 * Prepends a line to the service worker's script, to replace a browser's offline copy of the book, which may
 * not match this class server. The changed script makes the browser reinstall the worker, and `hasClass`
 * makes that worker take over at once (see worker.js).
 */
import type { BookFiles } from '../../cli/site/book-files.ts';

const WORKER = 'service-worker.js';
const LINE = Buffer.from('self.hasClass = true;\n');

export const asClassEdition = (book: BookFiles): BookFiles => ({
  async stat(path) {
    const about = await book.stat(path);
    if (!about || path !== WORKER) return about;
    return { bytes: LINE.length + about.bytes, version: `${about.version}-class` };
  },
  async read(path) {
    const content = await book.read(path);
    return path === WORKER ? Buffer.concat([LINE, content]) : content;
  },
});
