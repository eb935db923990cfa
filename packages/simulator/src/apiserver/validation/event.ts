/**
 * Validates Events. The rules are stricter for events.k8s.io/v1 than for the core group.
 * Source: pkg/apis/core/validation/events.go.
 */

import { utf8 } from '../../api/encoding/utf8.ts';
import type { Event } from '../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../api/object.ts';
import { ErrorList } from '../../api/validation/field-errors.ts';
import { dnsSubdomainErrors, qualifiedNameErrors } from '../../api/validation/names.ts';
import type { Validation } from '../resource.ts';
import type { NewEvent } from '../resources/core/event-fields.ts';
import type { Validate, ValidateUpdate } from './checks.ts';
import { validateMetadata } from './metadata.ts';

const NAME_LENGTH_MAX = 128;
const NOTE_LENGTH_MAX = 1_024;

export const coreEventValidation = {
  validate: (event: DeepReadonly<Event>) => validateCommon(event, 'reportingComponent').causes,
  validateUpdate: (event: DeepReadonly<Event>) => validateCommon(event, 'reportingComponent').causes,
};

/** Returns the validation for `events.k8s.io/v1` Events. `toCore` converts one to a core `v1` Event. */
export function createEventsV1Validation(
  toCore: (event: DeepReadonly<NewEvent>) => Event,
): Validation<NewEvent> {
  return {
    validate: (event) => validateNew(toCore(event)),
    validateUpdate: (event, old) => validateChange(toCore(event), toCore(old)),
  };
}

/** Runs the checks that core `v1` Events and `events.k8s.io/v1` Events share. */
function validateCommon(event: DeepReadonly<Event>, reporterField: string): ErrorList {
  const errors = new ErrorList();
  const { metadata, involvedObject, eventTime, reason = '', message = '', action = '' } = event;
  const { namespace = '' } = metadata;
  const involvedNamespace = involvedObject.namespace ?? '';
  const agrees = eventTime
    ? involvedNamespace !== '' || namespace === 'default' || namespace === 'kube-system'
    : involvedNamespace === namespace || (involvedNamespace === '' && namespace === 'default');
  if (!agrees)
    errors.invalid('involvedObject.namespace', involvedNamespace, 'does not match event.namespace');
  if (eventTime) {
    const { reportingComponent = '', reportingInstance = '' } = event;
    if (!reportingComponent) errors.required(reporterField);
    errors.allInvalid(reporterField, reportingComponent, qualifiedNameErrors(reportingComponent));
    const names = { reportingInstance, action, reason };
    for (const [field, value] of Object.entries(names)) {
      if (!value) errors.required(field);
      validateLength(errors, field, value, NAME_LENGTH_MAX);
    }
    validateLength(errors, 'message', message, NOTE_LENGTH_MAX);
  }
  errors.allInvalid('namespace', namespace, dnsSubdomainErrors(namespace));
  return errors;
}

function validateLength(errors: ErrorList, field: string, value: string, maxBytes: number): void {
  if (utf8(value).length > maxBytes) errors.invalid(field, '', `can have at most ${maxBytes} characters`);
}

const validateNew: Validate<Event> = (event) => {
  const errors = validateCommon(event, 'reportingController');
  validateMetadata(event.metadata, undefined, errors);
  validateSeries(event, errors);
  if (!event.eventTime) errors.required('eventTime');
  const { type = '', source } = event;
  if (type !== 'Normal' && type !== 'Warning') errors.invalid('type', '', `has invalid value: ${type}`);
  for (const field of ['firstTimestamp', 'lastTimestamp', 'count'] as const)
    if (event[field]) errors.invalid(field, '', 'needs to be unset');
  if (source?.component || source?.host) errors.invalid('source', '', 'needs to be unset');
  return errors.causes;
};

function validateSeries({ series }: DeepReadonly<Event>, errors: ErrorList): void {
  if (!series) return;
  if ((series.count ?? 0) < 2) errors.invalid('series.count', '', 'should be at least 2');
  if (!series.lastObservedTime) errors.required('series.lastObservedTime');
}

const validateChange: ValidateUpdate<Event> = (event, old) => {
  const errors = validateCommon(event, 'reportingController');
  if (JSON.stringify(event.series) !== JSON.stringify(old.series)) validateSeries(event, errors);
  errors.immutable('involvedObject', toGoReference(event.involvedObject), toGoReference(old.involvedObject));
  const immutable = (field: keyof Event, none: unknown, name: string = field) =>
    errors.immutable(name, event[field] ?? none, old[field] ?? none);
  immutable('reason', '');
  immutable('message', '');
  errors.immutable('source', toGoSource(event), toGoSource(old));
  immutable('firstTimestamp', null);
  immutable('lastTimestamp', null);
  immutable('count', 0);
  immutable('reason', '');
  immutable('type', '');
  immutable('eventTime', null);
  immutable('action', '');
  const [related, oldRelated] = [event, old].map((each) => each.related && toGoReference(each.related));
  errors.immutable('related', related, oldRelated);
  immutable('reportingComponent', '', 'reportingController');
  immutable('reportingInstance', '');
  return errors.causes;
};

/** Converts an object reference to its Go field names, which error messages use. */
const toGoReference = (to: DeepReadonly<Event>['involvedObject']): Record<string, string> => ({
  Kind: to.kind ?? '',
  Namespace: to.namespace ?? '',
  Name: to.name ?? '',
  UID: to.uid ?? '',
  APIVersion: to.apiVersion ?? '',
  ResourceVersion: to.resourceVersion ?? '',
  FieldPath: to.fieldPath ?? '',
});

const toGoSource = ({ source: from }: DeepReadonly<Event>): Record<string, string> => ({
  Component: from?.component ?? '',
  Host: from?.host ?? '',
});
