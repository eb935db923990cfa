/**
 * Loads the book's files on `file:` URLs. Pages there can't fetch or import anything, but they can run
 * classic scripts. So the build wraps each file in a script, in `from-file/files`.
 */
import { scripts } from 'virtual:book-scripts';
import { ON_DEMAND, SEPARATE_PARTS } from '../../../runtime/assets.ts';

/** The address of the book's folder. The build defines it at the start of the bundle. */
declare const BOOK: string;
/** The source of the runtime's lazily loaded scripts, by file name. on-demand.js defines this global. */
declare const onePodParts: Readonly<Record<string, string>>;
let partsLoaded: Promise<void> | undefined;

/** The callback that a wrapper script calls with its file's content, which is base64 if `isBinary` is set. */
type Deliver = (path: string, content: string, isBinary: boolean) => void;

const fileCache = new Map<string, Promise<Uint8Array<ArrayBuffer> | string>>();
const arrived = new Map<string, Uint8Array<ArrayBuffer> | string>();

const deliver: Deliver = (path, content, isBinary) => {
  arrived.set(path, isBinary ? Uint8Array.from(atob(content), (letter) => letter.charCodeAt(0)) : content);
};
Object.assign(window, { onePodFile: deliver });

/** Stands in for `fetch`. A file that is not there is answered with 404, as a server does. */
export async function fetchFile(address: URL | string): Promise<Response> {
  const path = pathOf(address);
  const loading = fileCache.get(path) ?? load(path);
  fileCache.set(path, loading);
  try {
    return new Response(await loading);
  } catch {
    fileCache.delete(path);
    return new Response(null, { status: 404 });
  }
}

/** Runs one of the book's scripts, once. Returns undefined if that script needs a server. */
export const runScript = (address: string): Promise<unknown> | undefined => scripts[pathOf(address)]?.();

/** Replaces `import()` calls whose URL is only known at run time. */
export const importFile = (address: string): Promise<unknown> =>
  (address.startsWith('blob:') ? import(/* @vite-ignore */ address) : runScript(address)) ??
  Promise.reject(new Error(`${address} isn’t a script that runs from a file.`));

const pathOf = (address: URL | string): string =>
  decodeURI(new URL(address, document.baseURI).href.slice(BOOK.length).replace(/[?#].*/, ''));

async function load(path: string): Promise<Uint8Array<ArrayBuffer> | string> {
  const [, folder, name] = /^(runtime\/\w+)\/(.*\.js)$/.exec(path) ?? [];
  const part = name && !SEPARATE_PARTS.includes(name) && name;
  if (!part) await injectScript(`from-file/files/${path}.js`);
  else await (partsLoaded ??= injectScript(`${folder}/${ON_DEMAND}`));
  const content = part ? onePodParts[part] : arrived.get(path);
  arrived.delete(path);
  if (content === undefined) throw new Error(`The book has no ${path}.`);
  return content;
}

async function injectScript(path: string): Promise<void> {
  const script = document.createElement('script');
  script.src = BOOK + path;
  await new Promise((resolve, reject) => {
    script.onload = resolve;
    script.onerror = reject;
    document.head.append(script);
  });
  script.remove();
}
