/**
 * The OpenAPI schemas of the built-in kinds. They're large, so each package's table loads on demand. Each
 * line of a table has a type's name and its schema.
 */
import { withDescriptions } from './descriptions.ts';
import { packages } from './generated/packages.ts';

export type Schema = Readonly<Record<string, unknown>>;
export type Schemas = ReadonlyMap<string, Schema>;

export const PREFIX = '#/components/schemas/';
const KINDS = 'x-kubernetes-group-version-kind';
/** A type that's registered in at least this many group versions is assumed to exist in all of them. */
const SHARED_TYPE_KINDS_MIN = 10;

const tables = new Map<string, ReadonlyMap<string, string>>();

async function loadTable(owner: string): Promise<ReadonlyMap<string, string>> {
  const cached = tables.get(owner);
  if (cached) return cached;
  const { lines = '' } = (await packages[owner]?.()) ?? {};
  const all = new Map(
    lines.split('\n').map((line) => {
      const end = line.indexOf(' ');
      return [line.slice(0, end), line.slice(end + 1)];
    }),
  );
  tables.set(owner, all);
  return all;
}

export const refTo = (name: string): Schema => ({ $ref: PREFIX + name });

/** Loads the schemas of these types and of all that they refer to. `custom` has custom resources' schemas. */
export async function loadSchemas(names: Iterable<string>, custom: Schemas = new Map()): Promise<Schemas> {
  const schemas = new Map<string, Schema>();
  const pending = [...names];
  for (let name = pending.pop(); name !== undefined; name = pending.pop()) {
    if (schemas.has(name)) continue;
    const schema =
      custom.get(name) ?? parsed(name, (await loadTable(name.slice(0, name.lastIndexOf('.')))).get(name));
    if (!schema) continue;
    schemas.set(name, schema);
    pending.push(...referencesIn(schema));
  }
  return new Map([...schemas].sort(([one], [other]) => (one < other ? -1 : 1)));
}

const parsed = (name: string, text: string | undefined): Schema | undefined =>
  text === undefined ? undefined : withDescriptions(name, JSON.parse(text));

function* referencesIn(value: unknown): Generator<string> {
  if (typeof value !== 'object' || value === null) return;
  for (const [key, each] of Object.entries(value)) {
    if (key === '$ref' && typeof each === 'string') yield each.slice(PREFIX.length);
    else yield* referencesIn(each);
  }
}

/**
 * Trims `x-kubernetes-group-version-kind` to this group version and the core group, for types such as
 * DeleteOptions that exist in every group version.
 */
export function narrowToVersion(schemas: Schemas, group: string, version: string): Schemas {
  return new Map(
    [...schemas].map(([name, schema]) => {
      const kinds = schema[KINDS] as readonly Schema[] | undefined;
      if (!kinds || kinds.length < SHARED_TYPE_KINDS_MIN) return [name, schema];
      const relevant = kinds.filter(
        (each) => each['group'] === '' || (each['group'] === group && each['version'] === version),
      );
      return [name, { ...schema, [KINDS]: relevant }];
    }),
  );
}
