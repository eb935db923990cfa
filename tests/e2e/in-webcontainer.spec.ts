/** A step's own program in a WebContainer, on both paths: an edit gives the same picture as in the sandbox. */
import { serveStandIn } from '../runtime/webcontainer/standin/servers.ts';
import { cell, outputOf, pageOf, rewrite, run, runBy } from './cell-card.ts';
import { expect, test } from './fixtures.ts';
import { choose, closeAfterPage, containersAt, menuOf } from './runtime-menu.ts';
import { kubectl } from './terminal.ts';

// A picture then stands at its last stop.
test.use({ bypassCSP: true, reducedMotion: 'reduce' });

const steps = [
  {
    file: 'steps/score.ts',
    edit: ['node.name === favorite', "node.labels['disk'] === 'ssd'"],
    command: 'get pods -o wide',
    answer: /nginx .* node-2/,
  },
  {
    file: 'steps/mutating-admission.ts',
    edit: ["team: 'web'", "team: 'night'"],
    command: 'get pods --show-labels',
    answer: /team=night/,
  },
  {
    file: 'steps/runc.ts',
    edit: ['image: nginx', 'image: redis'],
    command: 'get -f pod.yaml -o jsonpath={.spec.containers[0].image}',
    answer: /redis/,
  },
] as const;

for (const [path, lacks] of [['fast'], ['plain', 'threads']] as const)
  for (const { file, edit, command, answer } of steps)
    test(`${file} on the ${path} path`, async ({ page }) => {
      const standIn = await serveStandIn({ lacks });
      await containersAt(page, standIn.origin);
      await page.goto(pageOf(file));
      const card = cell(page, file);
      const picture = page.locator('.close-up-stage');
      const shown = async () => [await picture.textContent(), await outputOf(card).textContent()];

      await runBy(card, () => choose(card, 'WebContainer'));
      const before = await picture.textContent();
      await rewrite(card, (source) => source.replace(edit[0], edit[1]));
      await run(card);
      await expect(menuOf(card)).toHaveText('Runs in: WebContainer');
      await expect.poll(() => picture.textContent()).not.toBe(before);
      const inNode = await shown();
      await kubectl(page, command);
      await expect(page.locator('#terminal')).toContainText(answer);
      expect(standIn.spawned.includes('node engine/one-program.js')).toBe(path === 'plain');

      await page.keyboard.press('Escape');
      await runBy(card, () => choose(card, 'Sandbox'));
      await expect.poll(shown).toEqual(inNode);
      await closeAfterPage(page, standIn);
    });
