/** A lazily loaded kind declares its names both in the registry and in its own module. They must match. */
import { expect, test } from 'vitest';
import { resources } from '../../src/apiserver/resources/registry.ts';

const onDemand = resources.flatMap(({ loadWhole, ...names }) => (loadWhole ? [{ names, loadWhole }] : []));

test.each(onDemand.map((known) => [known.names.kind, known] as const))(
  '%s has the same names in the registry and in its module',
  async (_, { names, loadWhole }) => {
    const whole = await loadWhole();
    expect(whole).toMatchObject(names);
    expect(whole.storagePrefix).toBe(names.storagePrefix);
  },
);
