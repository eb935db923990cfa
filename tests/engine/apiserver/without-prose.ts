/**
 * Strips an OpenAPI document's descriptions, and its shared parameters, whose names contain a hash of them.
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
