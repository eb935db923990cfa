import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { loadOrCreateAuthority, readKeyPair } from '@one-pod/simulator/internal/node/certificates.ts';
import { expect, onTestFinished, test } from 'vitest';
import { lockFolder } from '../../src/cli/serve/folder-lock.ts';
import { loadPrivateAuthority } from '../../src/cli/server/private-folder.ts';
import { ONE_POD } from '../interop/our-api-server.ts';
import { createTempFolder, removeFolder } from './running-service.ts';

test('a certificate and its key may be in UTF-16', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'one-pod-certificates-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const { cert, key } = await loadOrCreateAuthority(folder);
  const [certFile, keyFile] = [join(folder, 'own.crt'), join(folder, 'own.key')];
  writeFileSync(certFile, `\ufeff${cert}`, 'utf16le');
  writeFileSync(keyFile, `\ufeff${key}`, 'utf16le');
  expect(await readKeyPair(certFile, keyFile)).toEqual({ cert, key });
});

test('Git ignores the keys and the saved cluster, but not the user’s own files in the same folder', async () => {
  const project = mkdtempSync(join(tmpdir(), 'one-pod-certificates-'));
  onTestFinished(() => rmSync(project, { recursive: true }));
  const git = (...args: string[]): string => execFileSync('git', args, { cwd: project, encoding: 'utf8' });
  git('init', '--quiet');
  writeFileSync(join(project, '.gitignore'), 'notes.txt');
  await loadPrivateAuthority(join(project, '.one-pod'));
  for (const folder of [join(project, 'data'), project, project]) {
    lockFolder(folder);
    await loadOrCreateAuthority(folder);
    for (const name of ['cluster.journal', 'notes.txt', 'app.yaml']) writeFileSync(join(folder, name), '');
  }
  expect(git('ls-files', '--others', '--exclude-standard')).toBe('.gitignore\napp.yaml\nca.crt\n');
  expect(readFileSync(join(project, '.gitignore'), 'utf8').match(/ca\.key/g)).toHaveLength(1);
});

test.for([
  { flags: [], kubeconfig: 'one-pod.kubeconfig', listed: '.gitignore\napp.yaml\n' },
  { flags: ['--data=.'], kubeconfig: 'one-pod.kubeconfig', listed: '.gitignore\napp.yaml\nca.crt\n' },
  {
    flags: ['--kubeconfig=new/dev[1].yaml'],
    kubeconfig: 'new/dev[1].yaml',
    listed: 'app.yaml\nnew/.gitignore\n',
  },
])(
  'Git ignores the kubeconfig of one-pod serve $flags',
  { tags: ['slow'] },
  async ({ flags, kubeconfig, listed }) => {
    const cwd = createTempFolder({ 'app.yaml': '' });
    const git = (...args: string[]): string => execFileSync('git', args, { cwd, encoding: 'utf8' });
    git('init', '--quiet');
    const server = spawn(process.execPath, [ONE_POD, 'serve', '--port=0', '--nodes=0', ...flags], { cwd });
    const ended = once(server, 'close');
    onTestFinished(async () => {
      server.kill();
      await ended;
      removeFolder(cwd);
    });
    await once(server.stdout, 'data');
    expect(readFileSync(join(cwd, kubeconfig), 'utf8')).toContain('client-key-data');
    expect(git('ls-files', '--others', '--exclude-standard')).toBe(listed);
  },
);
