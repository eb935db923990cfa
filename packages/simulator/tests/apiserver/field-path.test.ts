import { expect, test } from 'vitest';
import { valuesAt } from '../../src/apiserver/custom-resources/field-path.ts';

test('a printer column’s path can escape the dots in a label’s key', () => {
  const object = { metadata: { labels: { 'app.kubernetes.io/name': 'shop' } } };
  expect(valuesAt(object, '.metadata.labels.app\\.kubernetes\\.io/name')).toEqual(['shop']);
});
