import { exec } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { unzipSync } from 'fflate';
import { CHAPTERS_KEY } from '../../src/explain/chapters/key.ts';
import { app } from '../extras/rehearsal/core/manifests.ts';
import { cell, clickTool } from './cell-card.ts';
import { expect, test } from './fixtures.ts';

test('the rehearsal’s npx command and the chapters’ downloads install the package from this site, and run', async ({
  page,
  baseURL,
}) => {
  // The command is shown at once, so don't wait for the page's example to finish.
  await page.goto('rehearsal/', { waitUntil: 'load' });
  const line = page.locator('#terminal pre');
  await expect(line).toContainText(`"${new URL('one-pod.tgz', baseURL)}?v=`);
  await expect(line).toContainText(/\?v=[\da-f]{8}" rehearse/);
  const cwd = mkdtempSync(join(tmpdir(), 'npx-'));
  mkdirSync(join(cwd, 'k8s'));
  writeFileSync(join(cwd, 'k8s/app.yaml'), app({ spec: { replicas: 1 } }));
  const env = {
    ...process.env,
    npm_config_local_prefix: undefined,
    npm_config_cache: join(cwd, 'cache'),
    npm_config_offline: 'false',
    npm_config_audit: 'false',
    npm_config_update_notifier: 'false',
    npm_config_noproxy: new URL(page.url()).hostname,
  };
  const command = `${await line.textContent()} --quick`;
  await page.goto('3-handoff/');
  const card = cell(page, CHAPTERS_KEY);
  await page.getByRole('button', { name: 'Make this change' }).click();
  await expect(card.getByTitle('Changed')).toBeVisible();
  const saved = page.waitForEvent('download');
  await clickTool(card, 'Download');
  const files = unzipSync(readFileSync(await (await saved).path()));
  await page.goto('2-gate/mutating-admission/');
  await page.locator('summary', { hasText: 'Run the webhook as a real server' }).click();
  await page.getByRole('link', { name: 'file on a real cluster' }).click();
  const passage = page.locator('.take-along');
  const savedForCluster = page.waitForEvent('download');
  await passage.getByRole('button', { name: 'Download' }).click();
  await expect(passage.locator('[aria-live]')).toContainText('the book’s admission.ts and your scheduler.ts');
  Object.assign(files, unzipSync(readFileSync(await (await savedForCluster).path())));
  const shownCommands = await passage.locator('pre').allTextContents();
  await page.close();
  try {
    const { stdout } = await promisify(exec)(command, { cwd, env });
    expect(stdout).toContain('First start (ok)');

    await test.step('chapter 3’s download runs with its README’s commands', async () => {
      for (const [path, content] of Object.entries(files)) {
        mkdirSync(dirname(join(cwd, path)), { recursive: true });
        writeFileSync(join(cwd, path), content);
      }
      const project = join(cwd, 'cluster');
      const read = (name: string): string => readFileSync(join(project, name), 'utf8');
      expect(JSON.parse(read('package.json')).dependencies).toEqual({
        'one-pod': new URL('one-pod.tgz', baseURL).href,
      });
      const commands = read('README.md').match(/^npm .*/gm) ?? [];
      const started = await promisify(exec)(commands.join(' && '), { cwd: project, env });
      expect(started.stdout).toMatch(/redis +Pending +0 +node-2/);
    });

    await test.step('the prologue’s download has the page’s commands, and the package accepts both files', async () => {
      const project = join(cwd, 'real-cluster');
      const read = (name: string): string => readFileSync(join(project, name), 'utf8');
      const commands = read('README.md').match(/^(?:np[mx]|kubectl|kube-scheduler) .*/gm) ?? [];
      expect(commands).toEqual(shownCommands);
      expect(read('scheduler.ts')).toContain('points += 50');
      // With --image, the servers print their manifests and exit, so they need no cluster.
      const servers = commands.filter((each) => each.includes('MY_IP'));
      const script = [commands[0], ...servers].join(' && ').replaceAll('--host MY_IP', '--image mine');
      await promisify(exec)(script, { cwd: project, env });
      expect(read('webhook.yaml')).toContain('MutatingWebhookConfiguration');
      expect(read('scheduler.yaml')).toContain('schedulerName: yours');
    });
  } finally {
    rmSync(cwd, { recursive: true });
  }
});
