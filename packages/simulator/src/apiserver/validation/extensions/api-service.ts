/** Validates an APIService. Source: kube-aggregator pkg/apis/apiregistration/validation. */

import { fromBase64 } from '../../../api/encoding/base64-text.ts';
import type { APIService } from '../../../api/generated/apiregistration-v1.ts';
import { dnsSubdomainErrors, pathSegmentErrors } from '../../../api/validation/names.ts';
import type { Validate } from '../checks.ts';
import { validateMetadata } from '../metadata.ts';

const GROUP_PRIORITY_MAX = 20_000;
const VERSION_PRIORITY_MAX = 1_000;

export const validate: Validate<APIService> = ({ metadata, spec }) => {
  const { group = '', version = '', groupPriorityMinimum = 0, versionPriority = 0, service } = spec ?? {};
  const { caBundle, insecureSkipTLSVerify } = spec ?? {};
  const required = `${version}.${group}`;
  const errors = validateMetadata(metadata, (name) => {
    const segment = pathSegmentErrors(name);
    if (segment.length > 0 || name === required) return segment;
    return [`must be \`spec.version+"."+spec.group\`: ${JSON.stringify(required)}`];
  });
  if (group === '' && version !== 'v1')
    errors.required('spec.group', 'only v1 may have an empty group and it better be legacy kube');
  if (group) errors.allInvalid('spec.group', group, dnsSubdomainErrors(group));
  if (!/^[a-z]([-a-z0-9]*[a-z0-9])?$/.test(version))
    errors.invalid(
      'spec.version',
      version,
      "a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character (e.g. 'my-name',  or 'abc-123', regex used for validation is '[a-z]([-a-z0-9]*[a-z0-9])?')",
    );
  const checkRange = (field: string, value: number, max: number): void => {
    if (value <= 0 || value > max)
      errors.invalid(`spec.${field}`, value, `must be positive and less than ${max}`);
  };
  checkRange('groupPriorityMinimum', groupPriorityMinimum, GROUP_PRIORITY_MAX);
  checkRange('versionPriority', versionPriority, VERSION_PRIORITY_MAX);
  if (!service) {
    const why = (field: string): string => `local APIServices may not have ${field}`;
    if (caBundle) errors.invalid('spec.caBundle', `${fromBase64(caBundle).length} bytes`, why('a caBundle'));
    if (insecureSkipTLSVerify)
      errors.invalid('spec.insecureSkipTLSVerify', true, why('insecureSkipTLSVerify'));
    return errors.causes;
  }
  if (!service.namespace) errors.required('spec.service.namespace');
  if (!service.name) errors.required('spec.service.name');
  const { port = 443 } = service;
  if (port < 1 || port > 65_535)
    errors.invalid('spec.service.port', port, 'port is not valid: must be between 1 and 65535, inclusive');
  if (insecureSkipTLSVerify && caBundle)
    errors.invalid('spec.insecureSkipTLSVerify', true, 'may not be true if caBundle is present');
  return errors.causes;
};

export { validate as validateUpdate };
