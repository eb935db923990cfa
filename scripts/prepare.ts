/**
 * Builds the npm package into `lib`.
 *
 * npm runs this before it packs the project or installs it from Git, and also after `npm ci` in a checkout. A checkout
 * runs from its source files, so the build is skipped there.
 *
 * npm also runs `prepare` when it packs an installed copy. That copy is already built and doesn't have this file, so the
 * command in package.json looks for the file first.
 *
 * `ONE_POD_BOOK=none` leaves the book out, and `ONE_POD_BOOK=FILE.zip` takes it from that workshop pack.
 */
import { existsSync, realpathSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';

const root = resolve(import.meta.dirname, '..');
const { npm_command: command, npm_config_local_prefix: project, npm_config_global: isGlobal } = process.env;
const setsUpCheckout =
  (command === 'ci' || command === 'install') && !isGlobal && project && realpathSync(project) === root;

// With -g, npm doesn't install a Git dependency's devDependencies, which the build needs.
if (isGlobal && !existsSync(resolve(root, 'node_modules'))) {
  console.error(
    "npm can't install one-pod globally from its source. Run npm pack with the same URL, and then npm install -g with the file that it creates.",
  );
  process.exit(1);
}

if (!setsUpCheckout) {
  const { buildPackage } = await import('./build-package.ts');
  await buildPackage(resolve(root, 'lib'));
  const { choosePackageFiles } = await import('./package-files.ts');
  choosePackageFiles(root);
  const book = process.env.ONE_POD_BOOK;
  if (book !== 'none') {
    const { ARCHIVE } = await import('../src/cli/book/archive.ts');
    const { archiveOfPack, buildCurrentPack } = await import('./package-book.ts');
    const pack = book ? resolve(process.env.INIT_CWD ?? '.', book) : buildCurrentPack();
    // Log to stderr, because scripts read the tarball's name from the output of `npm pack`.
    console.error('Compressing the book for the package. This takes about a minute.');
    writeFileSync(resolve(root, 'lib', ARCHIVE), await archiveOfPack(pack));
  }
}
