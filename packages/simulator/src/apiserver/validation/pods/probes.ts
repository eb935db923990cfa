/**
 * Validates a container's probes and lifecycle hooks.
 * Source: pkg/apis/core/validation/validation.go `validateHandler`.
 */

import type { Container, Lifecycle, PodSpec, Probe } from '../../../api/generated/core-v1.ts';
import type { DeepReadonly, IntOrString } from '../../../api/object.ts';
import type { ErrorList } from '../../../api/validation/field-errors.ts';
import { headerNameErrors, portNameErrors } from '../../../api/validation/text-formats.ts';
import type { Check } from '../checks.ts';

export const validateProbes: Check<Container> = (container, field, errors) => {
  for (const kind of ['livenessProbe', 'readinessProbe', 'startupProbe'] as const) {
    const probe = container[kind];
    const at = `${field}.${kind}`;
    if (!probe) continue;
    validateProbe(probe, at, errors);
    if (kind === 'readinessProbe') {
      if (probe.terminationGracePeriodSeconds !== undefined) {
        const why = 'must not be set for readinessProbes';
        errors.invalid(`${at}.terminationGracePeriodSeconds`, probe.terminationGracePeriodSeconds, why);
      }
    } else if (probe.successThreshold !== 1) {
      errors.invalid(`${at}.successThreshold`, probe.successThreshold, 'must be 1');
    }
  }
};

const validateProbe: Check<Probe> = (probe, field, errors) => {
  validateHandler(probe, field, errors);
  for (const key of [
    'initialDelaySeconds',
    'timeoutSeconds',
    'periodSeconds',
    'successThreshold',
    'failureThreshold',
  ] as const) {
    errors.notNegative(`${field}.${key}`, probe[key]);
  }
  const grace = probe.terminationGracePeriodSeconds;
  if (grace !== undefined && grace <= 0) {
    errors.invalid(`${field}.terminationGracePeriodSeconds`, grace, 'must be greater than 0');
  }
};

export function validateLifecycle(
  lifecycle: DeepReadonly<Lifecycle> | undefined,
  field: string,
  { terminationGracePeriodSeconds: grace = 30 }: DeepReadonly<PodSpec>,
  errors: ErrorList,
): void {
  for (const kind of ['postStart', 'preStop'] as const) {
    const handler = lifecycle?.[kind];
    if (!handler) continue;
    validateHandler(handler, `${field}.${kind}`, errors);
    const pause = handler.sleep?.seconds;
    if (pause !== undefined && (pause < 0 || pause > grace)) {
      const why = `must be non-negative and less than terminationGracePeriodSeconds (${grace})`;
      errors.invalid(`${field}.${kind}.sleep`, pause, why);
    }
  }
}

const validateHandler: Check<Probe & NonNullable<Lifecycle['preStop']>> = (handler, field, errors) => {
  let handlers = 0;
  /** Counts a handler, and returns whether it's the first. Reports any later one as an error. */
  const isFirst = (kind: string): boolean => {
    if (handlers++ === 0) return true;
    errors.forbidden(`${field}.${kind}`, 'may not specify more than 1 handler type');
    return false;
  };
  const { exec, httpGet, tcpSocket, grpc, sleep } = handler;
  if (exec && isFirst('exec') && !exec.command?.length) errors.required(`${field}.exec.command`);
  if (httpGet && isFirst('httpGet')) {
    const at = `${field}.httpGet`;
    if (!httpGet.path) errors.required(`${at}.path`);
    validatePortOrName(httpGet.port, `${at}.port`, errors);
    if (!['HTTP', 'HTTPS'].includes(httpGet.scheme ?? ''))
      errors.notSupported(`${at}.scheme`, httpGet.scheme, ['HTTP', 'HTTPS']);
    for (const { name } of httpGet.httpHeaders ?? []) {
      errors.allInvalid(`${at}.httpHeaders`, name ?? '', headerNameErrors(name ?? ''));
    }
  }
  if (tcpSocket && isFirst('tcpSocket'))
    validatePortOrName(tcpSocket.port, `${field}.tcpSocket.port`, errors);
  if (grpc && isFirst('grpc')) errors.range(`${field}.grpc.port`, grpc.port, 1, 65_535);
  if (sleep) isFirst('sleep');
  if (handlers === 0) errors.required(field, 'must specify a handler type');
};

export const validatePortOrName: Check<IntOrString | undefined> = (port, field, errors) => {
  if (typeof port === 'string') errors.allInvalid(field, port, portNameErrors(port));
  else errors.range(field, port ?? 0, 1, 65_535);
};
