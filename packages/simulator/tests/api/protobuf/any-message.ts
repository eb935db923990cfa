/** Generates random API objects from the protobuf schema, for property-based tests. */
import * as fc from 'fast-check';
import { isList, type MessageField, messageOf, type Scalar } from '../../../src/api/protobuf/messages.ts';

/** The generators for leaf values, so that a test can choose strings and quantities that matter to it. */
export interface LeafGenerators {
  readonly string: fc.Arbitrary<unknown>;
  readonly quantity: fc.Arbitrary<unknown>;
  /** A generator of arbitrary values, which occasionally replaces any field's value. */
  readonly wild?: fc.Arbitrary<unknown>;
}

/** The relative weights of a `wild` value and a well-typed one. */
const WILD_WEIGHT = 1;
const WELL_TYPED_WEIGHT = 40;

/** Generates the JSON form of a message such as `core.Pod`, with messages nested up to `depth` levels. */
export function anyMessage(name: string, depth: number, leaves: LeafGenerators): fc.Arbitrary<unknown> {
  const known = specialGenerators(leaves)[name];
  if (known) return known;
  const message = messageOf(name) ?? [];
  if (isList(message)) return fc.array(leaves.string, { maxLength: 3 });
  return fc.record(Object.fromEntries(message.flatMap((field) => fieldGenerators(field, depth, leaves))), {
    requiredKeys: [],
  });
}

/** Returns a field's name and generator. An embedded message is flattened into its own fields. */
function fieldGenerators(
  field: MessageField,
  depth: number,
  leaves: LeafGenerators,
): [string, fc.Arbitrary<unknown>][] {
  const { name, type, embedded, repeated } = field;
  if (typeof type !== 'string' && embedded)
    return (messageOf(type.message) ?? []).flatMap((inner) => fieldGenerators(inner, depth, leaves));
  if (typeof type !== 'string' && depth <= 0) return [];
  const one = typeof type === 'string' ? scalar(type, leaves) : anyMessage(type.message, depth - 1, leaves);
  const many =
    repeated === 'list'
      ? fc.array(one, { maxLength: 2 })
      : repeated === 'map'
        ? fc.dictionary(fc.string({ maxLength: 4 }), one, { maxKeys: 3 })
        : one;
  const { wild } = leaves;
  if (!wild) return [[name, many]];
  return [
    [
      name,
      fc.oneof({ weight: WELL_TYPED_WEIGHT, arbitrary: many }, { weight: WILD_WEIGHT, arbitrary: wild }),
    ],
  ];
}

function scalar(type: Scalar, leaves: LeafGenerators): fc.Arbitrary<unknown> {
  switch (type) {
    case 'string':
      return leaves.string;
    // Never generate empty bytes, because JSON omits them.
    case 'bytes':
      return fc
        .uint8Array({ minLength: 1, maxLength: 4 })
        .map((bytes) => Buffer.from(bytes).toString('base64'));
    case 'bool':
      return fc.boolean();
    case 'int32':
      return fc.oneof(fc.integer({ min: -2, max: 10 }), fc.integer());
    case 'int64':
      return fc.oneof(fc.integer({ min: -2, max: 10 }), fc.maxSafeInteger());
    case 'double':
      return fc.double({ noDefaultInfinity: true, noNaN: true });
  }
}

const time = fc
  .integer({ min: 0, max: 4_000_000_000 })
  .map((seconds) => new Date(seconds * 1_000).toISOString().slice(0, 19));

const specialGenerators = ({
  string,
  quantity,
}: LeafGenerators): Readonly<Record<string, fc.Arbitrary<unknown>>> => ({
  'meta.Time': fc.oneof(
    fc.constant(null),
    time.map((text) => `${text}Z`),
  ),
  'meta.MicroTime': time.map((text) => `${text}.000123Z`),
  'meta.FieldsV1': fc.dictionary(fc.string(), fc.constant({})),
  'runtime.RawExtension': fc.jsonValue(),
  'resource.Quantity': quantity,
  'intstr.IntOrString': fc.oneof(fc.integer(), string),
});
