/** Adds descriptions from @kubernetes/client-node to the generated OpenAPI schemas, which have none. */
import { descriptions } from './client-descriptions.js';

interface Part {
  readonly $ref?: string;
  readonly allOf?: readonly Part[];
  readonly enum?: readonly unknown[];
  readonly properties?: Readonly<Record<string, Part>>;
}

/** Descriptions for the types that have no class in @kubernetes/client-node. */
const fallbackDescriptions: Readonly<Record<string, string>> = {
  FieldsV1: 'The set of fields that a manager owns, as a tree.',
  IntOrString: 'A whole number or a string.',
  JSON: 'Any JSON value.',
  JSONSchemaPropsOrArray: 'A schema, or a list of schemas.',
  JSONSchemaPropsOrBool: 'A schema, or true or false.',
  JSONSchemaPropsOrStringArray: 'A schema, or a list of strings.',
  MicroTime: 'A time in RFC 3339 format, with microseconds.',
  Patch: 'The body of a PATCH request.',
  Quantity: 'An amount with an optional suffix, such as 500m, 2 or 128Mi.',
  RawExtension: 'An embedded object of any kind.',
  Time: 'A time in RFC 3339 format, such as 2026-01-01T00:00:00Z.',
};

const capitalized = (word = ''): string => word.charAt(0).toUpperCase() + word.slice(1);

/**
 * Looks up a type's descriptions by its class name: `io.k8s.api.core.v1.Pod` is `V1Pod`. If two groups share
 * a name, the class name starts with the group: `CoreV1Event`.
 */
export function descriptionsOf(type: string): Readonly<Record<string, string>> {
  const [kind = '', version, group] = type.split('.').reverse();
  const name = capitalized(version) + kind;
  return (
    descriptions[capitalized(group) + name] ?? descriptions[name] ?? { '': fallbackDescriptions[kind] ?? '' }
  );
}

export function withDescriptions(type: string, schema: Part): Readonly<Record<string, unknown>> {
  const texts = descriptionsOf(type);
  const fields = Object.entries(schema.properties ?? {}).map(([name, field]) => {
    // The library has no description for a field whose type is a class, so use that class's description.
    const target = (field.allOf?.[0] ?? field).$ref?.split('/').at(-1);
    const text =
      texts[name.replace(/[^a-z\d]/gi, '').toLowerCase()] ?? (target && descriptionsOf(target)['']);
    const values = (field.enum ?? []).map((value) => `\n - \`${JSON.stringify(value)}\``).join('');
    return [name, described(field, values ? `${text ?? ''}\n\nPossible enum values:${values}` : text)];
  });
  return {
    ...described(schema, texts['']),
    ...(schema.properties && { properties: Object.fromEntries(fields) }),
  };
}

const described = (part: Part, description: string | undefined): Part => ({
  ...(description && { description }),
  ...part,
});
