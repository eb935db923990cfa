/**
 * The CEL functions that validate string formats, such as `format.dns1123Label().validate('web')`.
 * Source: k8s.io/apiserver/pkg/cel/library/format.go, 1.36.4; k8s.io/kube-openapi/pkg/validation/strfmt.
 */
import {
  dnsLabelErrors,
  dnsSubdomainErrors,
  label1035Errors,
  labelValueErrors,
  qualifiedNameErrors,
} from '../../api/validation/names.ts';
import { structType } from '../cel-type.ts';
import type { Sized } from '../cost.ts';
import { parseTimestamp } from '../library/time.ts';
import { type Overload, overload } from '../overload.ts';
import { Opaque, Optional } from '../values.ts';
import { parseRequestUrl } from './go-url.ts';

/** Validates a string, and returns the error messages. */
type Check = (text: string) => readonly string[];

interface NamedFormat extends Sized {
  readonly name: string;
  readonly errors: Check;
}

type Format = Opaque<NamedFormat>;

const NAME = 'kubernetes.NamedFormat';
const FORMAT = structType(NAME);

/** Adapts a check for name prefixes, which may end with a hyphen. */
function prefix(errors: Check): Check {
  return (text) => errors(text.replace(/-$/, 'a'));
}

function uriErrors(text: string): readonly string[] {
  try {
    parseRequestUrl(text);
    return [];
  } catch (error) {
    return [(error as Error).message];
  }
}

const UUID = /^[0-9a-f]{8}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{12}$/i;
const BASE64 = /^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=|[A-Za-z0-9+/]{4})$/;

/** Each format's name in Kubernetes, the pattern length that its cost is based on, and its check. */
const formats: Readonly<Record<string, readonly [name: string, cost: number, errors: Check]>> = {
  dns1123Label: ['DNS1123Label', 30, dnsLabelErrors],
  dns1123Subdomain: ['DNS1123Subdomain', 60, dnsSubdomainErrors],
  dns1035Label: ['DNS1035Label', 30, label1035Errors],
  qualifiedName: ['QualifiedName', 60, qualifiedNameErrors],
  dns1123LabelPrefix: ['DNS1123LabelPrefix', 30, prefix(dnsLabelErrors)],
  dns1123SubdomainPrefix: ['DNS1123SubdomainPrefix', 60, prefix(dnsSubdomainErrors)],
  dns1035LabelPrefix: ['DNS1035LabelPrefix', 30, prefix(label1035Errors)],
  labelValue: ['LabelValue', 40, labelValueErrors],
  uri: ['URI', 1_103, uriErrors],
  uuid: ['uuid', 70, (text) => (UUID.test(text) ? [] : ['does not match the UUID format'])],
  byte: ['byte', 84, (text) => (BASE64.test(text) ? [] : ['invalid base64'])],
  date: ['date', 71, (text) => (parseTimestamp(`${text}T00:00:00Z`) ? [] : ['invalid date'])],
  datetime: ['datetime', 71, (text) => (parseTimestamp(text.toUpperCase()) ? [] : ['invalid datetime'])],
};

function formatNamed(key: string): Format | undefined {
  const entry = Object.hasOwn(formats, key) ? formats[key] : undefined;
  if (!entry) return undefined;
  const [name, costSize, errors] = entry;
  return new Opaque(FORMAT, { name, costSize, errors }, (other) => other.name === name);
}

export const namedFormats: readonly Overload[] = [
  ...Object.keys(formats).map((key) =>
    overload(`format.${key}`, `format.${key}(): ${NAME}`, () => formatNamed(key) as Format),
  ),
  overload('format-named', `format.named(string): optional_type(${NAME})`, (key: string) =>
    Optional.of(formatNamed(key)),
  ),
  overload(
    'format-validate',
    `(${NAME}).validate(string): optional_type(list(string))`,
    ({ value }: Format, text: string) => {
      const errors = value.errors(text);
      return Optional.of(errors.length > 0 ? errors : undefined);
    },
  ),
];
