/**
 * Writes `third-party-notices.txt` into the site: the licenses of all packages of which something is in it. Which these are
 * is read from what the bundlers put into the pages' scripts and the runtime's, so none is forgotten or in excess.
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { AstroIntegration } from 'astro';
import { bundledModules } from '../bundles/build-engine.ts';

/** The bundlers don't see these: Pagefind writes its own files, Monaco contains copies of the next two, and the API's descriptions come from the last. */
const alwaysIn = ['pagefind', 'dompurify', 'marked', '@kubernetes/client-node'].map(
  (name) => `node_modules/${name}/`,
);

/** Works that aren't packages of ours. The project's LICENSE has the text of the Apache License. */
const otherWorks = (): string[] => [
  `Kubernetes (Apache-2.0)

Copyright The Kubernetes Authors. The book contains the descriptions and
schemas of the API, the built-in roles, and error messages.

${readFileSync('LICENSE', 'utf8').trim()}`,
  `TypeScript (Apache-2.0)

Copyright Microsoft Corporation. The Monaco editor contains the compiler and its library files.
The text of the license is above.`,
  `Codicons, the icon font of the Monaco editor (CC-BY-4.0)

Copyright Microsoft Corporation, https://github.com/microsoft/vscode-codicons
Used without changes under https://creativecommons.org/licenses/by/4.0/`,
];
const faces = 'src/browser/base/styles/fonts';

export function thirdPartyNotices(): AstroIntegration {
  const modules = new Set<string>();
  return {
    name: 'third-party-notices',
    hooks: {
      'astro:config:setup': ({ updateConfig }) => {
        const plugin = () => ({
          name: 'modules-in-the-site',
          generateBundle(_options: unknown, bundle: Record<string, { moduleIds?: readonly string[] }>) {
            for (const { moduleIds = [] } of Object.values(bundle))
              for (const id of moduleIds) modules.add(id);
          },
        });
        updateConfig({
          vite: {
            plugins: [{ ...plugin(), applyToEnvironment: ({ name }) => name === 'client' }],
            worker: { plugins: () => [plugin()] },
          },
        });
      },
      'astro:build:done': ({ dir, logger }) => {
        const folders = packagesOf([...modules, ...bundledModules, ...alwaysIn]);
        const notices = [...folders.map((folder) => noticeOf(folder)), ...otherWorks()];
        const fonts = readdirSync(faces).filter((name) => name.startsWith('OFL-'));
        const texts = [...notices, ...fonts.map((name) => readFileSync(join(faces, name), 'utf8').trim())];
        writeFileSync(
          fileURLToPath(new URL('third-party-notices.txt', dir)),
          `${opening}${texts.join(line)}\n`,
        );
        logger.info(`${folders.length} packages and ${fonts.length} families of faces are in the site`);
      },
    },
  };
}

const line = `\n\n${'-'.repeat(80)}\n\n`;
const opening = `This book contains the following works of others, under their licenses.${line}`;

/** The folders of the packages that these modules belong to, by name. A package within another's folder is its own. */
export function packagesOf(modules: Iterable<string>): string[] {
  const folders = [...modules].flatMap(
    (id) =>
      /^.*node_modules\/(?:@[^/]+\/)?[^/]+(?=\/)/.exec(id.replace(/^\0/, '').replaceAll('\\', '/')) ?? [],
  );
  return [...new Set(folders)].sort((a, b) => (packageNameOf(a) < packageNameOf(b) ? -1 : 1));
}

const packageNameOf = (folder: string): string => folder.slice(folder.lastIndexOf('node_modules/') + 13);

/** Throws for a package that comes without the text of its license and names none. */
export function noticeOf(folder: string): string {
  const about = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Record<string, unknown>;
  const texts = readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isFile() && /^(?:licen[cs]e|(?:thirdparty)?notice|copying)/i.test(entry.name))
    .map(({ name }) => readFileSync(join(folder, name), 'utf8').trim());
  const license = about['license'];
  if (texts.length === 0 && typeof license !== 'string')
    throw new Error(`${folder} says nothing of its license: it can't be in the site`);
  return [`${about['name']} ${about['version']} (${license})`, ...texts].join('\n\n');
}
