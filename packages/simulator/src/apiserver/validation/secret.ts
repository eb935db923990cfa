/**
 * Validates a Secret, including the keys that its type needs.
 * Source: pkg/apis/core/validation/validation.go `ValidateSecret`.
 */
import { fromBase64 } from '../../api/encoding/base64-text.ts';
import type { Secret } from '../../api/generated/core-v1.ts';
import { jsonKind } from '../../api/go-json/go-decoder.ts';
import { parseJson } from '../../api/go-json/json-text.ts';
import { ParseError } from '../../api/go-json/json-values.ts';
import { deepEqual } from '../../api/object.ts';
import { ErrorList } from '../../api/validation/field-errors.ts';
import { configKeyErrors } from '../../api/validation/text-formats.ts';
import type { Validate, ValidateUpdate, Warnings } from './checks.ts';
import { validateMetadata } from './metadata.ts';

const BYTES_MAX = 1024 * 1024;
const ACCOUNT_NAME = 'kubernetes.io/service-account.name';

export const validate: Validate<Secret> = ({ metadata, data = {}, type }) => {
  const errors = validateMetadata(metadata);
  let bytes = 0;
  for (const [key, value] of Object.entries(data)) {
    errors.allInvalid(`data[${key}]`, key, configKeyErrors(key));
    bytes += fromBase64(value).length;
  }
  if (bytes > BYTES_MAX) errors.tooLong('data', BYTES_MAX);
  const require = (key: string): void => {
    if (data[key] === undefined) errors.required(`data[${key}]`);
  };
  switch (type) {
    case 'kubernetes.io/service-account-token':
      if (!metadata.annotations?.[ACCOUNT_NAME]) errors.required(`metadata.annotations[${ACCOUNT_NAME}]`);
      break;
    case 'kubernetes.io/dockercfg':
      validateJson('.dockercfg', data, errors);
      break;
    case 'kubernetes.io/dockerconfigjson':
      validateJson('.dockerconfigjson', data, errors);
      break;
    case 'kubernetes.io/basic-auth':
      if (data.username === undefined && data.password === undefined) {
        require('username');
        require('password');
      }
      break;
    case 'kubernetes.io/ssh-auth':
      if (!data['ssh-privatekey']) errors.required('data[ssh-privatekey]');
      break;
    case 'kubernetes.io/tls':
      require('tls.crt');
      require('tls.key');
  }
  return errors.causes;
};

function validateJson(key: string, data: Readonly<Record<string, string>>, errors: ErrorList): void {
  const field = `data[${key}]`;
  const text = data[key];
  if (text === undefined) return errors.required(field);
  const refuse = (why: string): void => errors.invalid(field, '<secret contents redacted>', why);
  try {
    const value = parseJson(fromBase64(text));
    const isMap = value === null || jsonKind(value) === 'object';
    if (!isMap)
      refuse(`json: cannot unmarshal ${jsonKind(value)} into Go value of type map[string]interface {}`);
  } catch (error) {
    if (!(error instanceof ParseError)) throw error;
    refuse(error.message);
  }
}

export const validateUpdate: ValidateUpdate<Secret> = (secret, old) => {
  const errors = new ErrorList();
  errors.immutable('type', secret.type, old.type);
  if (old.immutable) {
    const why = 'field is immutable when `immutable` is set';
    if (!secret.immutable) errors.forbidden('immutable', why);
    if (!deepEqual(secret.data, old.data)) errors.forbidden('data', why);
  }
  return [...errors.causes, ...validate(secret)];
};

/** Warns about a TLS Secret without PEM data. The data itself isn't parsed. Source: crypto/tls `X509KeyPair`. */
export const warnings: Warnings<Secret> = ({ type, data = {} }) => {
  if (type !== 'kubernetes.io/tls') return [];
  for (const [what, key] of [
    ['certificate', 'tls.crt'],
    ['key', 'tls.key'],
  ] as const) {
    if (!fromBase64(data[key] ?? '').includes('-----BEGIN '))
      return [`tls: failed to find any PEM data in ${what} input`];
  }
  return [];
};
