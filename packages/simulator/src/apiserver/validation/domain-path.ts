/** Validates names such as `acme.io/foo`. Source: apimachinery pkg/util/validation `IsDomainPrefixedPath`. */
import { matches } from '../../api/validation/name-patterns.ts';
import { dnsSubdomainErrors, regexError } from '../../api/validation/names.ts';
import type { Check } from './checks.ts';

const path = "[A-Za-z0-9/\\-._~%!$&'()*+,;=:]+";

export const validateDomainPath: Check<string> = (text, field, errors) => {
  if (text === '') return errors.required(field);
  const [, host = '', rest = ''] = /^([^/]+)\/(.+)$/s.exec(text) ?? [];
  if (!host) return errors.invalid(field, text, 'must be a domain-prefixed path (such as "acme.io/foo")');
  errors.allInvalid(field, host, dnsSubdomainErrors(host));
  if (!matches(path, rest)) errors.invalid(field, rest, regexError('Invalid path', path));
};
