/** The editor gets the engine's types: each file that they come from has its types written out. */
import { expect, test } from 'vitest';
import { buildEngineDeclarations } from '../../../src/build/bundles/engine-declarations.ts';

test('the public surface has declarations', () => {
  expect(buildEngineDeclarations()['index.d.ts']).toContain('Cluster');
});
