import { exec } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { app } from '../extras/rehearsal/core/manifests.ts';
import { expect, test } from './fixtures.ts';

test('the npx command on the rehearsal page installs the CLI from this site and runs it', async ({
  page,
  baseURL,
}) => {
  // The command is shown at once, so don't wait for the page's example to finish.
  await page.goto('rehearsal/', { waitUntil: 'load' });
  const line = page.locator('#terminal pre');
  await expect(line).toContainText(`${new URL('one-pod.tgz', baseURL)} rehearse`);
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
  await page.close();
  try {
    const { stdout } = await promisify(exec)(command, { cwd, env });
    expect(stdout).toContain('First start (ok)');
  } finally {
    rmSync(cwd, { recursive: true });
  }
});
