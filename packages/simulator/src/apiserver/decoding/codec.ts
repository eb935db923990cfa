/**
 * A codec decodes a request's body into a draft: a mutable object that isn't stored yet.
 * A body from an outside client, such as kubectl, is checked as on a real server (go-codec.ts).
 * A body from a cluster component isn't checked, because TypeScript has already checked its type.
 */
import type { ApiRequest, PatchType } from '../../api/client/client.ts';
import { deepCopy, type KubeObject } from '../../api/object.ts';
import { metadataInOrder } from '../storage/metadata.ts';
import type { FieldValidation, RawDeleteOptions, WriteRequestOptions } from './options.ts';

/** Rejects a body that can't be decoded. Throws a StatusError whose message includes `why`. */
export type Fail = (why: string) => never;

export interface ExpectedKind {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
  /** Other accepted versions of the kind, such as `v1beta1`. */
  readonly alsoVersions?: readonly string[];
  /** Decodes a custom resource, using the schema in its CustomResourceDefinition. */
  decodeCustomResource?(
    input: Partial<KubeObject>,
    validation: FieldValidation,
    warnings: string[],
    fail: Fail,
    duplicates: readonly string[],
  ): KubeObject;
  /** Decoding drops empty lists. This restores the ones that the engine's TypeScript types require. */
  addRequired?(draft: KubeObject): void;
  /** Adds the fields that a real API server always prints, even when empty. Only `typedCodec` needs this. */
  printAlways?(draft: KubeObject): KubeObject;
}

export interface RequestPatch {
  readonly type: PatchType;
  readonly body: unknown;
}

/** Decodes request bodies. Its methods throw a StatusError if their input is invalid. */
export interface Codec {
  /** Throws a StatusError (HTTP 413) if the body is too large. */
  checkSize(request: ApiRequest): void;
  /** Returns the body as a mutable object (`draft`), and the options from the query string. */
  decode(
    request: ApiRequest,
    expected: ExpectedKind,
    readOptions: () => WriteRequestOptions,
    warnings: string[],
  ): { readonly draft: KubeObject; readonly options: WriteRequestOptions };
  deleteOptions(request: ApiRequest): RawDeleteOptions | undefined;
  /** Copies an object, so that the server can fill in fields such as the uid. */
  draft(object: unknown, kind: ExpectedKind): KubeObject;
  /** Converts a draft to the form in which it's stored and sent to clients. */
  finished(draft: KubeObject, kind: ExpectedKind): KubeObject;
}

/** Decodes patches. Its methods throw a StatusError if their input is invalid. */
export interface PatchCodec {
  patchBody(request: ApiRequest, type: PatchType): unknown;
  /** Decodes the result of a patch into a mutable object. */
  decodePatched(
    object: unknown,
    patch: RequestPatch,
    expected: ExpectedKind,
    options: WriteRequestOptions,
    warn: (texts: readonly string[]) => void,
  ): KubeObject;
}

function copyAsDraft(object: unknown): KubeObject {
  const draft = deepCopy<KubeObject>(object as KubeObject);
  draft.metadata = metadataInOrder(draft.metadata ?? {});
  return draft;
}

export const typedCodec: Codec = {
  checkSize: () => {},
  decode: ({ body }, _expected, readOptions) => ({ draft: copyAsDraft(body), options: readOptions() }),
  deleteOptions: ({ body }) => body as RawDeleteOptions | undefined,
  draft: copyAsDraft,
  finished: (draft, kind) => kind.printAlways?.(draft) ?? draft,
};

export const typedPatchCodec: PatchCodec = { patchBody: ({ body }) => body, decodePatched: copyAsDraft };
