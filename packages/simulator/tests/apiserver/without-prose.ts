/**
 * Strips an OpenAPI document's descriptions. Also strips its shared parameters, because each one's name has a
 * hash that depends on its description.
 */
export function withoutProse<T>(document: T): T {
  const text = JSON.stringify(document, (key, value) =>
    key === 'description' && typeof value === 'string' ? undefined : value,
  );
  const { parameters: _shared, ...rest } = JSON.parse(
    text.replace(/("#\/parameters\/\w+)-[\w-]{8}"/g, '$1"'),
  );
  return rest;
}
