/** Replaces each placeholder in a manifest, such as `$TAG`, with a value that suits its field's type. */
import '@one-pod/simulator/api/go-types/other-tables.ts';
import { type GoType, goType, kindType } from '@one-pod/simulator/api/go-types/go-types.ts';
import { isJsonObject, type KubeObject } from '@one-pod/simulator/api/object.ts';
import { isQuantity } from '@one-pod/simulator/api/quantities.ts';
import { builtInType, groupVersionOf } from './kinds.ts';
import { type FieldPlace, valueAt } from './lines.ts';
import { BARE_PLACEHOLDER, defaultOf, PLACEHOLDER, variableOf } from './placeholder-syntax.ts';

/** A field that had placeholders, and the value that we guessed for it. */
export interface PlaceholderGuess {
  readonly variables: readonly string[];
  readonly place: FieldPlace;
  /** The guessed value, or undefined if the field was removed. */
  readonly value: unknown;
}

/**
 * Matches the paths of free-text fields. They're left alone, because a `$HOME` there may be for the
 * container.
 */
const FREE_TEXT =
  /(?:^|\.)(?:command|args|annotations|data|stringData)\.|\.(?:env|httpHeaders)\.\d+\.value$|(?:Expr|[eE]xpression|message|description)$|\.openAPIV3Schema\./;
const NAME = /(?<!\.env\.\d+)\.(?:name|\w+Name|namespace|host|hosts\.\d+|\w*IP|ip|cidr|schedule)$/;
const PORT = /^(?:port|containerPort|targetPort|hostPort|number)$/;

/**
 * The values for fields in which a generated name would be invalid, keyed by field name or Go type. Undefined
 * removes the field.
 */
const usualValues: ReadonlyMap<string, unknown> = new Map(
  Object.entries({
    replicas: 2,
    minReplicas: 2,
    maxReplicas: 100,
    averageUtilization: 80,
    runAsUser: 1000,
    schedule: '0 * * * *',
    cidr: '0.0.0.0/0',
    ip: '192.0.2.1',
    addresses: '192.0.2.1',
    nameservers: '192.0.2.1',
    url: 'https://example.com',
    '.dockerconfigjson': '{}',
    except: undefined,
    clusterIP: undefined,
    clusterIPs: undefined,
    externalIPs: undefined,
    hostIP: undefined,
    loadBalancerIP: undefined,
    loadBalancerSourceRanges: undefined,
    nodeName: undefined,
    timeZone: undefined,
    'v1.ServiceType': 'LoadBalancer',
    'v1.PathType': 'Prefix',
    'v1.PersistentVolumeAccessMode': 'ReadWriteMany',
    'v1.UnsatisfiableConstraintAction': 'ScheduleAnyway',
  }),
);

/**
 * Generates a name for a placeholder, such as `my-app-name` for `$APP_NAME`. A variable always gets the same
 * name, so references still match.
 */
const generateName = (placeholder: string): string =>
  defaultOf(placeholder) ??
  `my-${variableOf(placeholder).toLowerCase().slice(-20)}`.replace(/[^a-z\d]+/g, '-');

/**
 * Returns the objects with their placeholders filled in, and the guesses made. `namespace` is the value of
 * `--namespace`.
 */
export function fillPlaceholders(
  written: readonly KubeObject[],
  namespace?: string,
): { objects: KubeObject[]; guesses: PlaceholderGuess[] } {
  const guesses: PlaceholderGuess[] = [];
  const ports: string[] = [];
  const targetNamespace = namespace ?? likelyNamespace(written);
  // A placeholder that stands for the namespace has the same value in names and labels.
  const nameFor = (placeholder: string): string =>
    targetNamespace &&
    targetNamespace !== 'default' &&
    written.some(({ metadata }) => metadata.namespace === placeholder)
      ? (defaultOf(placeholder) ?? targetNamespace)
      : generateName(placeholder);

  function valueFor(text: string, type: GoType, place: FieldPlace, isRequired: boolean): unknown {
    const [path, key] = [
      place.path.join('.'),
      String(place.path.findLast((each) => typeof each === 'string')),
    ];
    const defaultValue = defaultOf(text);
    if (defaultValue && type.kind !== 'bool')
      return type.kind !== 'string' && /^\d+$/.test(defaultValue) ? Number(defaultValue) : defaultValue;
    if (type.kind === 'bytes') return btoa('{}');
    if (type.kind === 'list' || type.kind === 'map' || type.kind === 'struct') return undefined;
    if (type.kind === 'Quantity') return quantityFor(written, place);
    if (/(?:abels|elector)\.[^.]+$/.test(path)) return text.replace(PLACEHOLDER, nameFor);
    const sibling = (name: string): unknown =>
      valueAt(written, { ...place, path: [...place.path.slice(0, -1), name] });
    if (key === 'minReplicas' && sibling('maxReplicas') === 1) return 1;
    for (const name of [key, type.name]) if (usualValues.has(name)) return usualValues.get(name);
    if (PORT.test(key) && type.kind !== 'string') {
      if (!ports.includes(text)) ports.push(text);
      return 18_080 + ports.indexOf(text);
    }
    if (key === 'restartPolicy' && /Job$/.test(String(written[place.document]?.kind))) return 'Never';
    if (type.kind === 'IntOrString' || (type.kind === 'int' && isRequired)) return 1;
    if (type.name !== 'string') return undefined;
    if (key === 'apiVersion') return builtInType(String(sibling('kind')))?.apiVersion ?? text;
    if (path === 'metadata.namespace' && targetNamespace) return targetNamespace;
    const filled = text.replace(PLACEHOLDER, nameFor);
    if (/(?:mountPath|(?:hostPath|nfs|local|httpGet|paths\.\d+)\.path)$/.test(path))
      return filled.replace(/^\/?/, '/');
    if (/\.ports\.\d+\.name$/.test(path))
      return filled.toLowerCase().replaceAll('_', '-').slice(-15).replace(/^-/, '');
    return NAME.test(path) ? filled.replace(BARE_PLACEHOLDER, nameFor) : filled;
  }

  function fill(value: unknown, type: GoType | undefined, place: FieldPlace, isRequired = false): unknown {
    const at = (step: string | number): FieldPlace => ({ ...place, path: [...place.path, step] });
    if (Array.isArray(value) && type?.kind === 'list')
      return value
        .map((item, index) => fill(item, type.item, at(index)))
        .filter((item) => item !== undefined);
    if (isJsonObject(value) && (type?.kind === 'struct' || type?.kind === 'map')) {
      const entries = Object.entries(value).map(([key, inner]) => {
        if (type.kind === 'map') return [fillKey(key, at(key)), fill(inner, type.value, at(key))];
        const field = type.fields.get(key);
        return [key, fill(inner, field?.type, at(key), field?.always)];
      });
      return Object.fromEntries(entries.filter(([, inner]) => inner !== undefined));
    }
    if (typeof value !== 'string' || !type) return value;
    const variables = placeholdersIn(value, type, place.path.join('.'))?.map(variableOf);
    if (!variables) return value;
    const guess = { variables, place, value: valueFor(value, type, place, isRequired) };
    guesses.push(guess);
    return guess.value;
  }

  const fillKey = (key: string, place: FieldPlace): string =>
    key.replace(PLACEHOLDER, (each) => {
      guesses.push({ variables: [variableOf(each)], place, value: nameFor(each) });
      return nameFor(each);
    });

  const objects = written.map((object, document) => {
    const apiVersion = fill(object.apiVersion, goType('string'), { document, path: ['apiVersion'] });
    const [group, version] = groupVersionOf(apiVersion);
    const type = kindType(group, String(object.kind), version);
    if (type) return fill(object, type, { document, path: [] });
    return {
      ...object,
      metadata: fill(object.metadata, goType('meta.ObjectMeta'), { document, path: ['metadata'] }),
    };
  });
  return { objects: objects as KubeObject[], guesses };
}

function placeholdersIn(text: string, type: GoType, path: string): string[] | null {
  if (type.kind === 'any') return null;
  if (type.kind === 'string' && FREE_TEXT.test(path) && !path.endsWith('.dockerconfigjson')) return null;
  const marked = text.match(PLACEHOLDER);
  if (marked) return marked;
  if (type.kind === 'int' || type.kind === 'Quantity') return text.match(/^[A-Z][A-Z\d_]{2,}/);
  if (type.kind === 'bytes' && /^(?:your|base64|replace|change)[ _-]/i.test(text)) return [text];
  // `HTTP` and `ALWAYS` are mistakes, but `APP_PORT` and `PULL_POLICY` are placeholders.
  if (type.name !== 'string')
    return text.match(/^(?:[A-Z]+(?:_[A-Z\d]+)+|PORT|PLACEHOLDER|REPLACEME)$/) && !/capabilities/.test(path)
      ? [text]
      : null;
  return NAME.test(path) ? text.match(BARE_PLACEHOLDER) : null;
}

/** Guesses the namespace that a placeholder stands for: the one that all the other objects are in. */
function likelyNamespace(objects: readonly KubeObject[]): string | undefined {
  const names = new Set(
    objects
      .filter(({ kind }) => builtInType(String(kind))?.namespaced)
      .map(({ metadata }) => String(metadata.namespace || 'default')),
  );
  // If there's a named namespace, a placeholder and `default`, ignore `default`: objects without a namespace
  // probably rely on `--namespace`.
  if (names.size === 3) names.delete('default');
  const known = [...names].filter((name) => /^[a-z\d-]+$/.test(name));
  return names.size === 2 ? known[0] : undefined;
}

/**
 * Guesses a resource quantity. A request copies its limit, or vice versa, so that it can't exceed the limit.
 * Returns undefined in a ResourceQuota or LimitRange, which removes the entry.
 */
function quantityFor(objects: readonly KubeObject[], { document, path }: FieldPlace): unknown {
  const [side, resource = ''] = path.slice(-2);
  if (/^(?:ResourceQuota|LimitRange)$/.test(String(objects[document]?.kind))) return undefined;
  if (side === 'capacity') return '100Ti';
  const other = valueAt(objects, {
    document,
    path: [...path.slice(0, -2), side === 'limits' ? 'requests' : 'limits', resource],
  });
  if (isQuantity(String(other))) return other;
  return resource === 'cpu' ? '100m' : String(resource).includes('/') ? 1 : '256Mi';
}

/** Returns the guesses for the fields at `places`, including nested fields. */
export const guessesIn = (
  guesses: readonly PlaceholderGuess[],
  places: readonly FieldPlace[],
): PlaceholderGuess[] =>
  guesses.filter(({ place }) =>
    places.some(
      ({ document, path }) =>
        document === place.document && path.every((step, depth) => step === place.path[depth]),
    ),
  );
