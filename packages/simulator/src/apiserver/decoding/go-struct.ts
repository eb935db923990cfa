/**
 * Formats API values the way they appear in the server's error messages: with Go's field names, and with zero values for
 * unset fields. Source: pkg/apis/core/types.go, encoding/json.
 */

import { printedAs } from '../../api/go-json/go-printer.ts';
import { coreInternal } from '../../api/go-types/generated/core-internal.ts';
import { goType } from '../../api/go-types/go-types.ts';

interface InternalField {
  /** The field's name in Go. It's empty for an embedded struct. */
  readonly name: string;
  readonly json: string;
  readonly type: string;
}

type Json = Readonly<Record<string, unknown>>;

const structs = new Map<string, readonly InternalField[]>();

/** Formats a value as the Go struct with this name, such as `SecurityContext`. */
export function goStruct(name: string, value: unknown): Json {
  const input = (name === 'PodSpec' ? internalPodSpec(value as Json) : (value ?? {})) as Json;
  const out: Record<string, unknown> = {};
  for (const field of fieldsOf(name)) {
    if (field.type === 'meta.ObjectMeta') Object.assign(out, formatStruct(field.type, input.metadata ?? {}));
    else if (field.name === '') Object.assign(out, goStruct(field.type, input));
    else out[field.name] = formatField(field.type, input[field.json]);
  }
  return out;
}

function formatField(type: string, value: unknown): unknown {
  const [, prefix = '', inner = ''] = /^(\*|\[\])?(.*)$/.exec(type) ?? [];
  if (value === undefined || value === null) {
    if (prefix || type === 'map') return null;
    return zeros[type] ?? (inner === '' ? '' : formatStruct(inner, {}));
  }
  if (prefix === '[]' && inner) return (value as unknown[]).map((item) => formatStruct(inner, item));
  if (type === 'map') return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
  return inner === '' || zeros[type] !== undefined ? value : formatStruct(inner, value);
}

const formatStruct = (type: string, value: unknown): unknown =>
  type.startsWith('meta.') ? printedAs(goType(type), value, 'whole') : goStruct(type, value);

const zeros: Readonly<Record<string, unknown>> = { int: 0, bool: false, Quantity: '0' };

/**
 * Converts a PodSpec to the server's internal version, which keeps some fields in the security context and has no
 * `serviceAccount`.
 */
function internalPodSpec(spec: Json): Json {
  const { hostNetwork, hostPID, hostIPC, shareProcessNamespace, hostUsers, securityContext } = spec;
  const hostFields = { hostNetwork, hostPID, hostIPC, shareProcessNamespace, hostUsers };
  return { ...spec, securityContext: { ...(securityContext as Json | undefined), ...hostFields } };
}

function fieldsOf(name: string): readonly InternalField[] {
  if (structs.size === 0) {
    for (const line of coreInternal.trim().split('\n')) {
      const [struct = '', ...fields] = line.split(' ');
      structs.set(struct, fields.map(parseField));
    }
  }
  return structs.get(name) ?? [];
}

function parseField(text: string): InternalField {
  if (text.startsWith('+')) return { name: '', json: '', type: text.slice(1) };
  const [, name = '', json, type = ''] = /^(\w+)(?:=(\w+))?(?::(.+))?$/.exec(text) ?? [];
  return { name, json: json ?? name.charAt(0).toLowerCase() + name.slice(1), type };
}
