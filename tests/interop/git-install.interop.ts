/** Installs the last commit from a Git URL. It's not part of the usual tests, because npm downloads the build's tools for it, and builds the book. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runToEnd, skipUnlessInstalled } from '@one-pod/simulator/internal/tests/interop/real-programs.ts';
import { expect, onTestFinished, test } from 'vitest';
import { ARCHIVE, readArchive } from '../../src/cli/book/archive.ts';
import { installPackage } from '../cli/book-commands.ts';
import { ROOT, readCellFile, removeFolder } from '../cli/running-service.ts';

/** The only programs on the PATH during the install. Git's shell scripts need the last three. */
const PROGRAMS = ['node', 'npm', 'git', 'sh', 'basename', 'sed', 'uname'];

test('the package installs from a Git URL, without a compiler on the PATH', async (context) => {
  skipUnlessInstalled(context, ...PROGRAMS);
  context.skip(!existsSync(join(ROOT, '.git')), "This folder isn't a Git checkout.");
  const cwd = await installPackage(
    `
    # With Vitest's variables, the build would reread the book's files for every page.
    unset NODE_ENV MODE DEV PROD
    mkdir bin
    for name in ${PROGRAMS.join(' ')}; do ln -s "$(command -v $name)" bin; done
    PATH="$PWD/bin" npm install --allow-git=root git+"file://$BOOK"`,
    '',
  );
  onTestFinished(() => removeFolder(cwd));
  expect(readdirSync(join(cwd, 'node_modules')).filter((name) => !name.startsWith('.'))).toEqual(['one-pod']);
  const book = await readArchive(readFileSync(join(cwd, 'node_modules/one-pod/lib', ARCHIVE)));
  expect(String(await book.read('index.html'))).toContain('One Pod');
  writeFileSync(join(cwd, 'own.ts'), readCellFile('playground/own.ts'));
  const { stdout } = await runToEnd(
    process.execPath,
    ['node_modules/one-pod/lib/one-pod.js', 'trace', 'own.ts'],
    {
      cwd,
    },
  );
  expect(stdout).toContain('kube-scheduler pod.bound');
});
