import { expectTypeOf, test } from 'vitest';
import type { Pod } from '../../content/cells/cluster/objects.ts';

test('the chapters’ Pod type has a real Pod’s fields, and no misspelled ones', () => {
  expectTypeOf<Pod['spec']>().toHaveProperty('initContainers');
  expectTypeOf<Pod['spec']['containers'][0]>().toHaveProperty('livenessProbe');
  expectTypeOf<Pod['metadata']>().toHaveProperty('finalizers');
  expectTypeOf<Pod['spec']>().not.toHaveProperty('nodename');
});
