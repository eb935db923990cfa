/**
 * A fake, offline `npm install` for the WebContainer stand-in. Copies our node_modules' package, or stubs it.
 */
import { cpSync, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

for (const name of process.argv.slice(3).filter((each) => !each.startsWith('-'))) {
  if (name === 'endless-package') setInterval(() => {}, 1_000);
  if (name === 'no-such-package' || process.env['STAND_IN_LACKS'] === 'npm') {
    console.error('npm error code E404\nnpm error 404 Not Found');
    process.exit(1);
  }
  const [ours, folder] = [
    join(import.meta.dirname, '../../../../node_modules', name),
    join('node_modules', name),
  ];
  mkdirSync(folder, { recursive: true });
  if (existsSync(ours)) cpSync(ours, folder, { recursive: true });
  else writeFileSync(join(folder, 'index.js'), `module.exports = ${JSON.stringify({ name })};`);
}
