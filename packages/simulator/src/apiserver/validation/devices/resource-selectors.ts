/**
 * Validates references to a container's resources in environment variables and downward API files.
 * Source: pkg/apis/core/validation/validation.go `validateContainerResourceFieldSelector`.
 */

import type { ResourceFieldSelector } from '../../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import type { ErrorList } from '../../../api/validation/field-errors.ts';
import type { Check } from '../checks.ts';
import type { DownwardApiTarget } from '../field-selectors.ts';

const resources = ['limits', 'requests'].flatMap((list) =>
  ['cpu', 'ephemeral-storage', 'memory'].map((name) => `${list}.${name}`),
);

export function validateResourceSelector(
  selector: DeepReadonly<ResourceFieldSelector>,
  field: string,
  use: DownwardApiTarget,
  errors: ErrorList,
): void {
  const { containerName, resource } = selector;
  if (use === 'file' && !containerName) errors.required(`${field}.containerName`);
  else if (!resource) errors.required(`${field}.resource`);
  else if (!resources.includes(resource) && !/^(limits|requests)\.hugepages-/.test(resource)) {
    errors.notSupported(`${field}.resource`, resource, resources);
  }
  validateDivisor(selector, `${field}.divisor`, errors);
}

const byteDivisors = ['1', '1k', '1M', '1G', '1T', '1P', '1E', '1Ki', '1Mi', '1Gi', '1Ti', '1Pi', '1Ei'];
const divisorsOf: Readonly<Record<string, readonly [what: string, divisors: readonly string[]]>> = {
  cpu: ['cpu', ['1m', '1']],
  memory: ['memory', byteDivisors],
  'ephemeral-storage': ['local ephemeral storage', byteDivisors],
  hugepages: ['hugepages', byteDivisors],
};

const validateDivisor: Check<ResourceFieldSelector> = ({ resource = '', divisor = '0' }, field, errors) => {
  const [what, divisors = []] =
    divisorsOf[resource.replace(/^(?:limits|requests)\./, '').replace(/^(hugepages)-.*/, '$1')] ?? [];
  if (what === undefined || divisors.includes(divisor) || divisor === '0') return;
  const list = divisors.join(what === 'cpu' ? ' and ' : ', ');
  errors.invalid(field, resource, `only divisor's values ${list} are supported with the ${what} resource`);
};
