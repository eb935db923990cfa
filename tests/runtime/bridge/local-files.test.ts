/** Checks that kubectl only reads stdin for `-f -`, because a pipe may never end. */
import { Readable } from 'node:stream';
import { Flags } from '@one-pod/simulator/internal/kubectl/command-line/flags.ts';
import { afterEach, expect, test, vi } from 'vitest';
import { readCommandInput } from '../../../src/runtime/bridge/local-files.ts';

afterEach(() => vi.restoreAllMocks());

test.each([
  ['-', 'kind: Pod'],
  ['missing.yaml', undefined],
])('readCommandInput with -f %s returns %j as stdin', async (name, stdin) => {
  vi.spyOn(process, 'stdin', 'get').mockReturnValue(Readable.from(['kind: Pod']) as typeof process.stdin);
  const flags = new Flags({});
  flags.set('filename', { kind: 'strings' }, name);
  expect(await readCommandInput({ command: 'kubectl apply', flags })).toEqual({ stdin, files: {} });
});
