/**
 * Parses and validates the options in the query of a write request.
 * Source: k8s.io/apimachinery/pkg/apis/meta/v1/validation `ValidateCreateOptions`, `ValidateUpdateOptions`,
 * `ValidatePatchOptions`.
 */

import type { ApiRequest } from '../../api/client/client.ts';
import { badRequest, invalid } from '../../api/status.ts';
import { ErrorList } from '../../api/validation/field-errors.ts';

export type FieldValidation = 'Ignore' | 'Warn' | 'Strict';

export interface WriteRequestOptions {
  /** Whether to run every step except the write to etcd. */
  readonly dryRun: boolean;
  /** The client name that managedFields records as the owner of the fields this request sets. May be empty. */
  readonly fieldManager: string;
  readonly fieldValidation: FieldValidation;
  /** Whether server-side apply takes over conflicting fields from other managers. */
  readonly force: boolean | undefined;
}

export interface DeleteOptions {
  readonly dryRun: boolean;
  readonly gracePeriodSeconds?: number;
  readonly preconditions?: { readonly uid?: string; readonly resourceVersion?: string };
  readonly propagationPolicy?: string;
  readonly orphanDependents?: boolean;
}

export type RawDeleteOptions = Omit<DeleteOptions, 'dryRun'> & { readonly dryRun?: readonly string[] };

type OptionsKind = 'CreateOptions' | 'UpdateOptions' | 'PatchOptions' | 'ApplyOptions';

const FIELD_MANAGER_BYTES_MAX = 128;
const validations = ['', 'Ignore', 'Strict', 'Warn'];

/** Parses a write request's query options, such as `dryRun`. Throws HTTP 400 or 422 if one is invalid. */
export function parseWriteOptions(request: ApiRequest, kind: OptionsKind): WriteRequestOptions {
  const { query = {} } = request;
  const { fieldManager = '', fieldValidation = '' } = query;
  const force = query.force === undefined ? undefined : parseBooleanParam(query.force);
  const errors = new ErrorList();
  if (kind === 'ApplyOptions' && fieldManager === '')
    errors.required('fieldManager', 'is required for apply patch');
  if (kind === 'PatchOptions' && force !== undefined)
    errors.forbidden('force', 'may not be specified for non-apply patch');
  if (fieldManager.length > FIELD_MANAGER_BYTES_MAX) errors.tooLong('fieldManager', FIELD_MANAGER_BYTES_MAX);
  [...fieldManager].forEach((character, index) => {
    if (/[\p{L}\p{M}\p{N}\p{P}\p{S} ]/u.test(character)) return;
    const code = (character.codePointAt(0) as number).toString(16).toUpperCase().padStart(4, '0');
    errors.invalid('fieldManager', fieldManager, `invalid character U+${code} (at position ${index})`);
  });
  const dryRun = dryRunOf(request, errors);
  if (!validations.includes(fieldValidation))
    errors.notSupported('fieldValidation', fieldValidation, validations);
  if (errors.causes.length > 0) {
    const about = kind === 'ApplyOptions' ? 'PatchOptions' : kind;
    throw invalid({ group: 'meta.k8s.io', kind: about }, '', errors.causes);
  }
  return { dryRun, fieldManager, fieldValidation: (fieldValidation || 'Warn') as FieldValidation, force };
}

/** Whether the query has a `dryRun` parameter. Its only valid value is `All`. */
export function dryRunOf({ query = {}, repeatedQuery = {} }: ApiRequest, errors: ErrorList): boolean {
  const values = repeatedQuery.dryRun ?? (query.dryRun === undefined ? [] : [query.dryRun]);
  if (values.some((value) => value !== 'All')) errors.notSupported('dryRun', values, ['All']);
  return values.length > 0;
}

/**
 * Parses a boolean query parameter. Even `?watch=no` counts as true.
 * Source: apimachinery `Convert_Slice_string_To_bool`.
 */
export const parseBooleanParam = (text: string | undefined): boolean =>
  text !== undefined && !/^(false|0)$/i.test(text);

/** Parses an integer query parameter. */
export function parseIntegerParam(text: string | undefined): number | undefined {
  if (text === undefined || text === '') return undefined;
  if (!/^[+-]?\d+$/.test(text))
    throw badRequest(`strconv.ParseInt: parsing ${JSON.stringify(text)}: invalid syntax`);
  return Number(text);
}
