/** Checks the images and links in a chapter's or step's MDX. It does no I/O, so it's easy to test. */

import { posix } from 'node:path';
import { coursePages } from '../../../explain/course.ts';
import { puzzlePath, puzzles } from '../../../explain/first-day/puzzles.ts';
import { NIGHT } from '../../../explain/night.ts';
import { workbenches, workbenchPath } from '../../../explain/workbenches.ts';
import { guides } from '../guides.ts';

const pageLink = /\]\((\/[^)]*|\.\.?\/[^)]*)\)/g;
const image = /!\[[^\]]*\]\((?:<([^>]*)>|([^\s)]*))[^)]*\)/g;

/** Returns a `file:line: message` string for each broken image or link in one file. */
export function findBrokenLinks(file: string, text: string, exists: (path: string) => boolean): string[] {
  return text.split('\n').flatMap((line, at) => {
    const images = [...line.matchAll(image)].map(([, spaced, path = '']) =>
      checkImage(file, spaced ?? path, exists),
    );
    const links = [...line.replace(image, '').matchAll(pageLink)].map(([, link = '']) =>
      checkLink(link, exists),
    );
    return [...images, ...links].flatMap((mistake) => (mistake ? `${file}:${at + 1}: ${mistake}` : []));
  });
}

/** Checks that an image is a local file with a relative path, because the book has to work offline. */
function checkImage(file: string, path: string, exists: (path: string) => boolean): string | undefined {
  const folder = posix.dirname(file.replaceAll('\\', '/'));
  if (/^(?:\w+:|\/)/.test(path)) return `save ${path} in ${folder}, and write ./${posix.basename(path)}`;
  const imageFile = posix.join(folder, path.replaceAll('%20', ' '));
  return exists(imageFile) ? undefined : `there's no image ${imageFile}`;
}

/**
 * Checks that an internal link leads to a page. It must start with `/`, because a text can appear on several
 * pages.
 */
function checkLink(link: string, exists: (path: string) => boolean): string | undefined {
  const [, source, sourceFile] = /^\/source\/(.+)\/(?:#L\d+|#([\w.-]+)(?::L\d+)?)?$/.exec(link) ?? [];
  if (source) {
    const path = posix.join('packages/simulator/src', source, sourceFile ?? '');
    return exists(path) ? undefined : `there is no ${path}; name the file or folder that does this step`;
  }
  const [, chapter, step] = /^\/([\w-]+)\/(?:([\w-]+)\/)?(?:#[\w-]+)?$/.exec(link) ?? [];
  if (!chapter) return `${link} isn't a page; write /3-handoff/score/ or /glossary/`;
  if (workbenches.some((each) => workbenchPath(each) === `${chapter}/${step}/`)) return undefined;
  if (puzzles.some((each) => puzzlePath(each) === `${chapter}/${step}/`)) return undefined;
  if ([...coursePages, NIGHT].some(({ path }) => path === `${chapter}/${step}/`)) return undefined;
  if (chapter === 'guides' && step)
    return guides.some(({ name }) => name === step) ? undefined : `there's no page ${link}`;
  const file =
    step && /^\d+-/.test(chapter) ? `content/steps/${step}.mdx` : `content/chapters/${chapter}.mdx`;
  const files = [file, `src/pages/${chapter}.astro`, `src/pages/${chapter}/index.astro`];
  return files.some((each) => exists(each)) ? undefined : `there's no page ${link}`;
}
