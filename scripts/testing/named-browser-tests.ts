/** Asks Playwright which files have a test for `-t NAME`, so that the book is only built if one does. */
import { spawnSync } from 'node:child_process';
import { root } from './counts.ts';
import type { TestSelection } from './selection.ts';

export function withNamedBrowserTests(selection: TestSelection): TestSelection {
  const { name, node, browser, sources } = selection;
  const isEverywhere = node.length + browser.length + sources.length === 0;
  if (name === undefined || (!isEverywhere && browser.length === 0)) return selection;
  const files = filesWith(name, browser);
  if (isEverywhere) return { ...selection, node: ['.test.ts'], browser: files };
  return files.length > 0 ? selection : { ...selection, browser: [] };
}

function filesWith(name: string, filters: readonly string[]): string[] {
  const list = [
    'node_modules/@playwright/test/cli.js',
    'test',
    '--list',
    '--reporter=list',
    '--pass-with-no-tests',
  ];
  const { status, stdout, stderr } = spawnSync(process.execPath, [...list, ...filters, '-g', name], {
    cwd: root,
    encoding: 'utf8',
  });
  if (status !== 0) throw new Error(`Couldn't list the browser tests.\n${stderr}${stdout}`);
  const files = new Set(stdout.replaceAll('\\', '/').match(/(?<=\] › )\S+\.ts(?=:\d)/g));
  // A test that a helper declares is listed under the helper, which Playwright doesn't take as a filter.
  return [...files].map((file) => `tests/e2e/${file.endsWith('.spec.ts') ? file : ''}`);
}
