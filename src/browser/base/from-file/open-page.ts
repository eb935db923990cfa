/**
 * Runs the scripts of a page that was opened from a `file:` URL, where browsers block modules.
 * `layouts/Page.astro` loads this script, and src/generator/bundles/from-file.ts bundles all the pages' code into
 * it.
 */
import { whileOpening } from '../dom/opening.ts';
import { addIndexHtml } from '../dom/page-address.ts';
import { runScript } from './book-files.ts';

/** Says which features need a server. The note goes at the top of the Lab, and in the footer of other pages. */
function showServerNotice(): void {
  const notice = document.createElement('p');
  notice.className = 'from-file';
  const command = Object.assign(document.createElement('code'), { textContent: 'node serve.mjs' });
  const isLab = document.querySelector('one-pod-lab') !== null;
  notice.append(
    isLab
      ? 'You opened the book from a file, but the Lab needs a web server and an internet connection. Without internet, use the Playground. If you’re online, run '
      : 'You opened the book from a file. Reading, search and programs work. For the class view and links that work for others, run ',
    command,
    ' in the workshop pack.',
  );
  document.querySelector(isLab ? 'main h1' : 'body > footer p')?.after(notice);
}

/** Whether the browser is set to run modules from files. Loading a module again doesn't run it twice. */
const runsModules = (src: string): Promise<boolean> =>
  new Promise((resolve) => {
    const script = Object.assign(document.createElement('script'), { type: 'module', src });
    script.onload = () => resolve(true);
    script.onerror = () => resolve(false);
    document.head.append(script);
  });

async function open(): Promise<void> {
  if (document.readyState === 'loading')
    await new Promise((resolve) => document.addEventListener('DOMContentLoaded', resolve));
  for (const link of document.links) addIndexHtml(link);
  // Scripts add more links later, so also fix each link when it's clicked.
  for (const event of ['click', 'auxclick', 'contextmenu'])
    addEventListener(
      event,
      ({ target }) => {
        const link = (target as Element).closest('a');
        if (link) addIndexHtml(link);
      },
      true,
    );
  showServerNotice();
  const modules = [...document.querySelectorAll<HTMLScriptElement>('script[type="module"][src]')];
  if (!modules[0] || (await runsModules(modules[0].src))) return;
  await Promise.all(modules.map(({ src }) => runScript(src)));
}

void whileOpening(open());
