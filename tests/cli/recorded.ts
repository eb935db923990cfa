/** Loads and saves recorded traffic of real Kubernetes programs. `RECORD=1 npm run interop` updates it. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Json } from './running-service.ts';

type Name = 'webhook' | 'extender' | 'scheduler' | 'kubelet';

const fileOf = (name: Name): string => join(import.meta.dirname, `recordings/${name}.jsonl`);

export const loadRecording = (name: Name): Json[] =>
  readFileSync(fileOf(name), 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));

export function record(name: Name, entries: readonly unknown[]): void {
  const withoutToken = (key: string, value: unknown): unknown => (key === 'token' ? 'removed' : value);
  if (process.env['RECORD'])
    writeFileSync(fileOf(name), entries.map((entry) => `${JSON.stringify(entry, withoutToken)}\n`).join(''));
}
