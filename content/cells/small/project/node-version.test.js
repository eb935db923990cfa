// An older Node.js skips the tests in TypeScript, and reports
// no failure. So this one is in JavaScript.
import assert from 'node:assert/strict';
import { test } from 'node:test';

test('this Node.js runs TypeScript', () => {
  assert.ok(process.features.typescript, 'Install Node.js 26 or newer, from nodejs.org.');
});
