/** Validates names such as `example.com/my-signer`. Source: pkg/apis/core/validation `ValidateSignerName`. */
import { dnsLabelErrors, dnsSubdomainErrors } from '../../api/validation/names.ts';
import type { Check } from './checks.ts';

const PATH_BYTES_MAX = 571;

export const validateSignerName: Check<string> = (name, field, errors) => {
  if (name === '') return errors.required(field);
  const [domain = '', path, ...more] = name.split('/');
  if (path === undefined || more.length > 0) {
    const why = "must be a fully qualified domain and path of the form 'example.com/signer-name'";
    return errors.invalid(field, name, why);
  }
  for (const label of domain.split('.'))
    for (const error of dnsLabelErrors(label))
      errors.invalid(field, domain, `validating label "${label}": ${error}`);
  if (domain.split('.').length < 2)
    errors.invalid(field, domain, 'should be a domain with at least two segments separated by dots');
  for (const label of path.split('.'))
    for (const error of dnsSubdomainErrors(label))
      errors.invalid(field, path, `validating label "${label}": ${error}`);
  if (name.length > PATH_BYTES_MAX) errors.tooLong(field, PATH_BYTES_MAX);
};
