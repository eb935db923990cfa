/**
 * Implements `--overrides`, which patches a generated object. The result is decoded into its Go type, which
 * drops unknown fields. Source: k8s.io/kubectl/pkg/cmd/util/override_options.go, `Overrider.Apply`.
 */

import { goJson } from '../../api/encoding/go-values.ts';
import { jsonIfValid } from '../../api/encoding/json-if-valid.ts';
import { DecodeError, decodeAs, jsonKind } from '../../api/go-json/go-decoder.ts';
import { printedAs } from '../../api/go-json/go-printer.ts';
import { type GoType, kindType } from '../../api/go-types/go-types.ts';
import { groupVersion } from '../../api/group-version.ts';
import type { KubeObject } from '../../api/object.ts';
import { applyMergePatch } from '../../api/patch/json-patch.ts';
import { PatchError } from '../../api/patch/patch-error.ts';
import { patchSchema } from '../../api/patch/patch-schema.ts';
import { applyStrategicMergePatch } from '../../api/patch/strategic-merge.ts';
import { describeNonObject, unregisteredKindError } from '../clientcmd/config-decoding.ts';
import type { Flags } from '../command-line/flags.ts';
import { CommandError } from '../errors/errors.ts';
import { withFineQuantities } from './fine-quantities.ts';
import { parseJsonOrThrow } from './json-input.ts';
import { applyClientJsonPatch } from './json-patched.ts';
import { resourceTypes } from './resources.ts';

type Json = Readonly<Record<string, unknown>>;

/**
 * Applies `--overrides` to an object. Throws a CommandError if the patch fails, or the result can't be
 * decoded as a built-in kind.
 */
export function applyOverrides(built: Json, flags: Flags): Json {
  const type = flags.get('override-type') || 'merge';
  if (!['json', 'merge', 'strategic'].includes(type))
    throw new CommandError(`invalid override type: ${type}`);
  const { kind } = built as unknown as KubeObject;
  try {
    const patched = patch(built, type, flags.get('overrides'), kind) as Partial<KubeObject>;
    const struct = structOf(patched);
    const decoded = withFineQuantities(decodeAs(struct, patched).value, patched);
    const printed = printedAs(struct, decoded, 'whole') as Json;
    return {
      ...(withEmptyLists(printed, patched) as Json),
      kind: patched.kind,
      apiVersion: patched.apiVersion,
    };
  } catch (error) {
    if (error instanceof PatchError || error instanceof DecodeError) throw new CommandError(error.message);
    throw error;
  }
}

/**
 * Restores the empty lists of `original`. Our decoder treats them as missing, but Go prints them as `[]`, not
 * null.
 */
function withEmptyLists(printed: unknown, original: unknown): unknown {
  if (printed === null) return Array.isArray(original) ? [] : null;
  if (typeof printed !== 'object') return printed;
  const entries = Object.entries(printed).map(([key, each]) => [
    key,
    withEmptyLists(each, (original as Json | undefined)?.[key]),
  ]);
  return Array.isArray(printed) ? entries.map(([, each]) => each) : Object.fromEntries(entries);
}

function structOf(object: Partial<KubeObject>): GoType {
  if (jsonKind(object) !== 'object') throw new CommandError(describeNonObject(object));
  const { kind, apiVersion } = object;
  if (!kind || !apiVersion)
    throw new CommandError(
      `Object '${kind ? 'apiVersion' : 'Kind'}' is missing in '${goJson(object, '', false)}'`,
    );
  if (String(apiVersion).split('/').length > 2)
    throw new CommandError(`unexpected GroupVersion string: ${apiVersion}`);
  const type = resourceTypes.find((each) => each.kind === kind && groupVersion(each) === apiVersion);
  const struct = type && kindType(type.group, kind);
  if (struct) return struct;
  throw unregisteredKindError(kind, apiVersion, 'pkg/scheme/scheme.go:28');
}

function patch(object: unknown, type: string, text: string, kind: string): unknown {
  if (type === 'json') return applyClientJsonPatch(object, parseJsonOrThrow(text));
  const value = jsonIfValid(text);
  if (type === 'merge') {
    if (typeof value !== 'object' || value === null) throw new CommandError('Invalid JSON Patch');
    return applyMergePatch(object, value);
  }
  if (value === null) return object;
  if (value === undefined || jsonKind(value) !== 'object') throw new CommandError('invalid JSON document');
  return applyStrategicMergePatch(object, value, patchSchema('', kind));
}
