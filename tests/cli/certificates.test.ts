import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { loadOrCreateAuthority, readKeyPair } from '@one-pod/simulator/internal/node/certificates.ts';
import { expect, onTestFinished, test } from 'vitest';

test('a certificate and its key may be in UTF-16', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'one-pod-certificates-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const { cert, key } = await loadOrCreateAuthority(folder);
  const [certFile, keyFile] = [join(folder, 'own.crt'), join(folder, 'own.key')];
  writeFileSync(certFile, `\ufeff${cert}`, 'utf16le');
  writeFileSync(keyFile, `\ufeff${key}`, 'utf16le');
  expect(await readKeyPair(certFile, keyFile)).toEqual({ cert, key });
});
