import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readRecording } from './read-recording.ts';

test.each(['utf8', 'utf16le'] as const)(
  'readRecording reads a %s file that has a byte order mark',
  (encoding) => {
    const folder = mkdtempSync(join(tmpdir(), 'recording-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const file = join(folder, 'ports.json');
    writeFileSync(file, '\ufeff{"topic":"é"}\r\n', encoding);
    expect(readRecording(file)).toEqual({ topic: 'é' });
  },
);
