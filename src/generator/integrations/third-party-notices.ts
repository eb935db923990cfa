/**
 * Writes `third-party-notices.txt`, with the license of every package that the site includes. The list comes
 * from the modules in the pages' and the runtime's bundles, so it stays accurate.
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { AstroIntegration } from 'astro';
import { bundledModules } from '../bundles/build-engine.ts';

/**
 * Packages that the bundlers don't report. Pagefind writes its own files, Monaco contains copies of dompurify
 * and marked, and the API's descriptions come from @kubernetes/client-node.
 */
const unreportedPackages = [
  'pagefind',
  'dompurify',
  'monaco-editor/node_modules/marked',
  '@kubernetes/client-node',
].map((name) => `node_modules/${name}/`);

/**
 * Notices for works that aren't bundled as npm packages. The project's LICENSE has the text of the Apache
 * License.
 */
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
const fontsFolder = 'src/browser/base/styles/fonts';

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
        const folders = packagesOf([...modules, ...bundledModules, ...unreportedPackages]);
        const notices = [...folders.map((folder) => noticeOf(folder)), ...otherWorks()];
        const fonts = readdirSync(fontsFolder).filter((name) => name.startsWith('OFL-'));
        const texts = [
          ...notices,
          ...fonts.map((name) => readFileSync(join(fontsFolder, name), 'utf8').trim()),
        ];
        writeFileSync(
          fileURLToPath(new URL('third-party-notices.txt', dir)),
          `${opening}${texts.join(separator)}\n`,
        );
        logger.info(`${folders.length} packages and ${fonts.length} families of faces are in the site`);
      },
    },
  };
}

const separator = `\n\n${'-'.repeat(80)}\n\n`;
const opening = `This book contains the following works of others, under their licenses.${separator}`;

/**
 * Returns the package folders of these modules, sorted by name. A module in `node_modules/a/node_modules/b`
 * belongs to `b`.
 */
export function packagesOf(modules: Iterable<string>): string[] {
  const folders = [...modules].flatMap(
    (id) =>
      /^.*node_modules\/(?:@[^/]+\/)?[^/]+(?=\/)/.exec(id.replace(/^\0/, '').replaceAll('\\', '/')) ?? [],
  );
  return [...new Set(folders)].sort((a, b) => (packageNameOf(a) < packageNameOf(b) ? -1 : 1));
}

const packageNameOf = (folder: string): string => folder.slice(folder.lastIndexOf('node_modules/') + 13);

/**
 * Returns a package's name, version and license texts. Throws if it has neither a license file nor a
 * `license` field.
 */
export function noticeOf(folder: string): string {
  const manifest = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Record<string, unknown>;
  const texts = readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isFile() && /^(?:licen[cs]e|(?:thirdparty)?notice|copying)/i.test(entry.name))
    .map(({ name }) => readFileSync(join(folder, name), 'utf8').trim());
  const license = manifest['license'];
  if (texts.length === 0 && typeof license !== 'string')
    throw new Error(`${folder} says nothing of its license: it can't be in the site`);
  return [`${manifest['name']} ${manifest['version']} (${license})`, ...texts].join('\n\n');
}
