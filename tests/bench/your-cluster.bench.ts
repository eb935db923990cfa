/**
 * Times a keystroke on the "Your cluster" page until its log of 20 commands is repainted. The goal is at most
 * twice the time of a keystroke on step 14.
 */
import { YOUR_CLUSTER } from '../../src/explain/course.ts';
import type { Bench } from './bench.ts';
import { TimedStep, timeTypingInTurns } from './timed-step.ts';

/** The 19 commands to type after the one that the page starts with. */
const commands = [
  'apply -f web.yaml',
  ...['redis', 'httpd', 'busybox'].flatMap((name) => [
    `run ${name} --image ${name}`,
    'scale rs web --replicas 4',
    'get pods',
    `label pod ${name} tier=test`,
    `delete pod ${name}`,
    'scale rs web --replicas 2',
  ]),
];

export const bench: Bench = {
  name: 'your-cluster',
  async run({ site, browser }) {
    const open = async (path: string) => TimedStep.open(await browser(), (await site()).url + path);
    const step = await open('3-handoff/score/');
    await step.openEditor();
    const cluster = await open(YOUR_CLUSTER.path);
    const { page } = cluster;
    for (const [at, command] of commands.entries()) {
      await page.getByLabel('kubectl command').fill(`kubectl ${command}`);
      await page.keyboard.press('Enter');
      await page
        .locator('.command')
        .nth(at + 1)
        .waitFor();
    }
    // Add a line whose digit switches between spreading and packing, so that each keystroke moves Pods.
    await cluster.openEditorAt('fitting.sort');
    await page.keyboard.insertText(' if (0 % 2) fitting.reverse();');
    for (const _ of ' % 2) fitting.reverse();') await page.keyboard.press('ArrowLeft');

    const [step14Ms = 0, editMs = 0] = await timeTypingInTurns([step, cluster]);
    const rows = await page.locator('.own-run .row').count();
    for (const timed of [step, cluster]) await timed.page.close();
    return {
      commands: commands.length + 1,
      rows,
      editMs,
      step14Ms,
      ratio: Number((editMs / step14Ms).toFixed(2)),
      goal: 'at most 2',
    };
  },
};
