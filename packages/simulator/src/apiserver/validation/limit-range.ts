/** Validates a LimitRange. Source: pkg/apis/core/validation/validation.go `ValidateLimitRange`. */

import type { LimitRange, LimitRangeItem } from '../../api/generated/core-v1.ts';
import type { DeepReadonly, Quantity } from '../../api/object.ts';
import { ownValue } from '../../api/own-value.ts';
import { compareQuantities, quantityMillis } from '../../api/quantities.ts';
import type { ErrorList } from '../../api/validation/field-errors.ts';
import { qualifiedNameErrors } from '../../api/validation/names.ts';
import { type Check, eachItem, requireUnique, type Validate } from './checks.ts';
import { validateMetadata } from './metadata.ts';
import { isOvercommittable, validateContainerResourceName, validateResourceName } from './pods/resources.ts';

export const validate: Validate<LimitRange> = ({ metadata, spec }) => {
  const errors = validateMetadata(metadata);
  const types = new Set<string>();
  eachItem(spec?.limits, 'spec.limits', (item, field) => {
    validateType(item.type, `${field}.type`, errors);
    requireUnique(`${field}.type`, item.type, types, errors);
    validateItem(item, field, errors);
  });
  return errors.causes;
};

export const validateUpdate = validate;

const types = ['Pod', 'Container', 'PersistentVolumeClaim'];

const validateType: Check<string> = (type, field, errors) => {
  const messages = qualifiedNameErrors(type);
  errors.allInvalid(field, type, messages);
  if (messages.length === 0 && !type.includes('/') && !types.includes(type))
    errors.invalid(field, type, 'must be a standard limit type or fully qualified');
};

const validateItem: Check<LimitRangeItem> = (item, field, errors) => {
  const isPodLimit = item.type === 'Pod';
  const validateName =
    isPodLimit || item.type === 'Container' ? validateContainerResourceName : validateResourceName;
  const resources = new Set<string>();
  const validateNames = (name: keyof LimitRangeItem, quantities: object = {}): void => {
    for (const resource of Object.keys(quantities)) {
      validateName(resource, `${field}.${name}[${resource}]`, errors);
      resources.add(resource);
    }
  };
  const { max, min, maxLimitRequestRatio } = item;
  validateNames('max', max);
  validateNames('min', min);
  for (const name of ['default', 'defaultRequest'] as const) {
    const quantities = item[name];
    if (!isPodLimit) validateNames(name, quantities);
    else if (quantities && Object.keys(quantities).length > 0)
      errors.forbidden(`${field}.${name}`, "may not be specified when `type` is 'Pod'");
  }
  if (item.type === 'PersistentVolumeClaim' && !min?.storage && !max?.storage)
    errors.required(
      `${field}.limits`,
      'either minimum or maximum storage value is required, but neither was provided',
    );
  validateNames('maxLimitRequestRatio', maxLimitRequestRatio);
  for (const resource of resources) validateOrder(resource, item, isPodLimit, field, errors);
};

type Bound = 'min' | 'max' | 'default' | 'defaultRequest';

/**
 * The pairs of bounds that must be in order, such as min ≤ max. Each row has the lesser bound, the greater
 * bound, the field to report, the bound whose value the error shows, and the pair's names in the message.
 */
const orders: readonly (readonly [Bound, Bound, Bound, Bound, string, string])[] = [
  ['min', 'max', 'min', 'min', 'min', 'max'],
  ['min', 'defaultRequest', 'defaultRequest', 'defaultRequest', 'min', 'default request'],
  ['defaultRequest', 'max', 'defaultRequest', 'defaultRequest', 'default request', 'max'],
  ['defaultRequest', 'default', 'defaultRequest', 'defaultRequest', 'default request', 'default limit'],
  ['min', 'default', 'default', 'min', 'min', 'default'],
  ['default', 'max', 'default', 'max', 'default', 'max'],
];

function validateOrder(
  resource: string,
  item: DeepReadonly<LimitRangeItem>,
  isPodLimit: boolean,
  field: string,
  errors: ErrorList,
): void {
  const bound = (name: Bound): Quantity | undefined =>
    isPodLimit && name.startsWith('default') ? undefined : ownValue(item[name], resource);
  for (const [lesser, greater, at, shown, lesserName, greaterName] of orders) {
    const [less, most] = [bound(lesser), bound(greater)];
    if (less === undefined || most === undefined || compareQuantities(less, most) <= 0) continue;
    const why = `${lesserName} value ${less} is greater than ${greaterName} value ${most}`;
    errors.invalid(`${field}.${at}[${resource}]`, bound(shown), why);
  }
  validateRatio(resource, item, field, errors);
  const [limit, request] = [bound('default'), bound('defaultRequest')];
  if (limit === undefined || request === undefined || isOvercommittable(resource)) return;
  if (compareQuantities(limit, request) === 0) return;
  const why = `default value ${limit} must equal to defaultRequest value ${request} in ${resource}`;
  errors.invalid(`${field}.defaultRequest[${resource}]`, request, why);
}

function validateRatio(
  resource: string,
  { maxLimitRequestRatio, min, max }: DeepReadonly<Partial<LimitRangeItem>>,
  field: string,
  errors: ErrorList,
): void {
  const ratio = ownValue(maxLimitRequestRatio, resource);
  if (ratio === undefined) return;
  const at = `${field}.maxLimitRequestRatio[${resource}]`;
  if (compareQuantities(ratio, '1') < 0) errors.invalid(at, ratio, `ratio ${ratio} is less than 1`);
  const [least, most] = [ownValue(min, resource), ownValue(max, resource)];
  if (least === undefined || most === undefined) return;
  const limit = quantityMillis(most) / quantityMillis(least);
  if (quantityMillis(ratio) / 1000 > limit)
    errors.invalid(at, ratio, `ratio ${ratio} is greater than max/min = ${limit.toFixed(6)}`);
}
