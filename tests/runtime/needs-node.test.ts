import { expect, test } from 'vitest';
import { needsNode, outsideImports } from '../../src/runtime/needs-node.ts';

test.each([
  ["import { createServer } from 'node:http';", ['node:http']],
  ['import http, { type Server } from "http";', ['http']],
  [
    "import {\n  createServer,\n  type Server,\n} from 'node:http';\nimport 'express';",
    ['node:http', 'express'],
  ],
  ["export * from '@kubernetes/client-node';", ['@kubernetes/client-node']],
  ["const { parse } = await import('yaml');", ['yaml']],
  ["import { Cluster } from '#engine';\nimport { a } from './a.ts';", []],
  ["import type { Server } from 'node:http';", []],
  ["// import { createServer } from 'node:http';", []],
  ["/**\n * import('yaml') would need a package\n */", []],
  ["// await import('yaml')\nconst important = 'from', text = 'node:http';", []],
  ["const a = 1; import fs from 'node:fs'", ['node:fs']],
  ["/*\nimport fs from 'node:fs';\n*/ f(); // import('yaml')", []],
  ["export const port = 'node:http';", []],
  ["export const nodes = 3;\nconst from = 'node-1';", []],
])('the external imports of %j are %j', (text, expected) => {
  expect(outsideImports({ 'a.ts': text })).toEqual(expected);
  expect(needsNode({ 'a.ts': text })).toBe(expected.length > 0);
});

test('a program needs Node.js if any of its files does', () => {
  const files = { 'a.ts': "import './b.ts';", 'b.ts': "import { readFileSync } from 'node:fs';" };
  expect(needsNode(files)).toBe(true);
});

test('needsNode scans a very long file in under a second of CPU time', () => {
  const started = process.cpuUsage();
  expect(needsNode({ 'a.ts': `import ${'a, '.repeat(100_000)}\n${'export '.repeat(50_000)}` })).toBe(false);
  expect(process.cpuUsage(started).user, 'microseconds of CPU time').toBeLessThan(1_000_000);
});
