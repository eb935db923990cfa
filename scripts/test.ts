/** The entry point of `npm test`, `npm run test:slow` (--slow) and `npm run soak` (--soak). */
import { rmSync } from 'node:fs';
import { resolve } from 'node:path';
import { findChromium } from './chromium.ts';
import { root } from './testing/counts.ts';
import { withNamedBrowserTests } from './testing/named-browser-tests.ts';
import { buildTestPlan, type Command, type TestPlan } from './testing/plans.ts';
import { runPlan } from './testing/run-plan.ts';
import { parseSelection } from './testing/selection.ts';
import { REPORTS } from './testing/stages.ts';
import { testFiles } from './testing/suites.ts';

const args = process.argv.slice(2);
const command: Command = args.includes('--soak') ? 'soak' : args.includes('--slow') ? 'test:slow' : 'test';

process.chdir(root);
if (command === 'soak') process.env.SOAK ||= '5';
process.env.CI = '1';
process.env.NODE_COMPILE_CACHE ??= resolve(root, '.cache/compiled');

function planOrExit(): TestPlan {
  const others = args.filter((arg) => arg !== '--soak' && arg !== '--slow');
  try {
    const selection = withNamedBrowserTests(parseSelection(others, testFiles()));
    return buildTestPlan(command, selection, findChromium() !== undefined);
  } catch (error) {
    console.error((error as Error).message);
    process.exit(2);
  }
}

const plan = planOrExit();
rmSync(REPORTS, { recursive: true, force: true });
process.exitCode = (await runPlan(plan, process.stdout)) ? 0 : 1;
