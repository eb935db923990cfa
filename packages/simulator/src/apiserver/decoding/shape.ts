/** Converts objects to drafts and back. A draft is a copy of an object that can still be changed before it's stored. */

import { DecodeError, decodeAs } from '../../api/go-json/go-decoder.ts';
import { printedAs } from '../../api/go-json/go-printer.ts';
import { type GoType, kindType } from '../../api/go-types/go-types.ts';
import { groupVersion } from '../../api/group-version.ts';
import type { KubeObject } from '../../api/object.ts';
import { internalError } from '../../api/status.ts';
import { metadataInOrder } from '../storage/metadata.ts';
import type { ExpectedKind } from './codec.ts';

/** Makes a mutable copy, and drops unknown fields. Throws an HTTP 500 error if a value has the wrong type. */
export function draftOf(object: unknown, kind: ExpectedKind): KubeObject {
  const type = kindType(kind.group, kind.kind, kind.version);
  try {
    const value = type ? decodeAs(type, object).value : structuredCopy(object);
    return normalizeDraft(value as KubeObject, kind, type);
  } catch (error) {
    if (error instanceof DecodeError) throw internalError(error.message);
    throw error;
  }
}

/** Adds the fields that an object always has on a real API server, such as `kind` and `metadata`. */
export function normalizeDraft(value: KubeObject, kind: ExpectedKind, type: GoType | undefined): KubeObject {
  const named = { ...value, kind: kind.kind, apiVersion: groupVersion(kind), metadata: value.metadata ?? {} };
  const draft = (type ? printedAs(type, named, 'draft') : named) as KubeObject;
  draft.metadata = metadataInOrder(draft.metadata);
  return draft;
}

/** Gives an object its final JSON shape, just before it's stored or sent to a client. */
export function finalizeDraft(draft: KubeObject, kind: ExpectedKind): KubeObject {
  const type = kindType(kind.group, kind.kind, kind.version);
  return type ? (printedAs(type, draft, 'whole') as KubeObject) : draft;
}

const structuredCopy = (value: unknown): unknown => JSON.parse(JSON.stringify(value ?? {}));
