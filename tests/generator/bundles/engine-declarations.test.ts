/**
 * Checks that the engine's type declarations, which the editor needs, can be generated. That requires
 * explicit types in their source files.
 */
import { expect, test } from 'vitest';
import { buildEngineDeclarations } from '../../../src/generator/bundles/engine-declarations.ts';

test('buildEngineDeclarations generates the types of the engine’s public API', () => {
  expect(buildEngineDeclarations()['index.d.ts']).toContain('Cluster');
});
