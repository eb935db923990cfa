import { expect, test } from 'vitest';
import {
  readServerOutput,
  type ServerStatus,
  statusLine,
} from '../../../src/runtime/bridge/server-status.ts';

test.each([1, 7, 1_000])(
  'readServerOutput extracts a status line from output that arrives in chunks of %i characters',
  (size) => {
    const status: ServerStatus = { type: 'listening', url: 'http://127.0.0.1:8080' };
    const before = 'my webhook listens on 9000\r\n\r\n@one\r\n';
    const text = `${before}${statusLine(status)}\r\nno line break`;
    const statuses: ServerStatus[] = [];
    const pieces: string[] = [];
    const read = readServerOutput(
      (received) => statuses.push(received),
      (piece) => pieces.push(piece),
    );
    for (let at = 0; at < text.length; at += size) read(text.slice(at, at + size));
    expect([statuses, pieces.join('')]).toEqual([[status], `${before}no line break`]);
  },
);
