import { expect, test } from 'vitest';
import { matchedAs } from '../../src/apiserver/admission/equivalent-resources.ts';
import { builtInKinds } from '../../src/apiserver/resources/built-in-kinds.ts';
import { resources } from '../../src/apiserver/resources/registry.ts';
import type { AdmissionAttributes } from '../../src/plugin-api/admission/admission.ts';

const converted = [...resources, ...builtInKinds].filter(({ storedAs }) => storedAs);

test.each(converted)(
  'with matchPolicy Equivalent, a rule for $resource in $group/$version matches the storage version',
  (kind) => {
    const write = { resource: kind.storedAs?.resource, subresource: '' } as unknown as AdmissionAttributes;
    const isNamed = ({ resource }: AdmissionAttributes): boolean =>
      resource.group === kind.group && resource.version === kind.version;
    expect(matchedAs(write, 'Equivalent', isNamed)?.resource).toBe(kind);
    expect(matchedAs(write, 'Exact', isNamed)).toBeUndefined();
  },
);
