/** Validates an Ingress. Source: pkg/apis/networking/validation `ValidateIngressCreate`. */

import type { HTTPIngressPath, Ingress, IngressBackend } from '../../../api/generated/networking-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import { ErrorList } from '../../../api/validation/field-errors.ts';
import { matches, subdomain } from '../../../api/validation/name-patterns.ts';
import {
  dnsLabelErrors,
  dnsSubdomainErrors,
  pathSegmentErrors,
  regexError,
} from '../../../api/validation/names.ts';
import { portNameErrors } from '../../../api/validation/text-formats.ts';
import { type Check, eachItem, requireName, type Validate, type Warnings } from '../checks.ts';
import { validateMetadata } from '../metadata.ts';
import { addressErrors, nonCanonicalIpWarnings } from './ip-addresses.ts';

const CLASS_ANNOTATION = 'kubernetes.io/ingress.class';
const notAnAddress = 'must be a DNS name, not an IP address';

export const validate: Validate<Ingress> = (ingress) => {
  const errors = validateMetadata(ingress.metadata);
  validateSpec(ingress, errors);
  const annotated = ingress.metadata.annotations?.[CLASS_ANNOTATION];
  const { ingressClassName } = ingress.spec ?? {};
  if (annotated !== undefined && ingressClassName !== undefined && annotated !== ingressClassName) {
    const why = 'must match `ingressClassName` when both are specified';
    errors.invalid(`annotations.${CLASS_ANNOTATION}`, annotated, why);
  }
  return errors.causes;
};

export const validateUpdate: Validate<Ingress> = (ingress) => {
  const errors = new ErrorList();
  validateSpec(ingress, errors);
  return errors.causes;
};

export const validateStatus: Validate<Ingress> = ({ status }) => {
  const errors = new ErrorList();
  eachItem(status?.loadBalancer?.ingress, 'status.loadBalancer.ingress', ({ ip, hostname }, field) => {
    if (ip) errors.allInvalid(`${field}.ip`, ip, addressErrors(ip));
    if (!hostname) return;
    errors.allInvalid(`${field}.hostname`, hostname, dnsSubdomainErrors(hostname));
    if (addressErrors(hostname).length === 0) errors.invalid(`${field}.hostname`, hostname, notAnAddress);
  });
  return errors.causes;
};

function validateSpec({ spec = {} }: DeepReadonly<Ingress>, errors: ErrorList): void {
  const { rules = [], defaultBackend, tls = [], ingressClassName } = spec;
  if (rules.length === 0 && !defaultBackend)
    errors.invalid('spec', spec.rules, 'either `defaultBackend` or `rules` must be specified');
  if (defaultBackend) validateBackend(defaultBackend, 'spec.defaultBackend', errors);
  eachItem(rules, 'spec.rules', ({ host, http }, field) => {
    if (host) {
      if (addressErrors(host).length === 0) errors.invalid(`${field}.host`, host, notAnAddress);
      errors.allInvalid(`${field}.host`, host, hostErrors(host));
    }
    if (!http) return;
    if (!http.paths?.length) errors.required(`${field}.http.paths`);
    eachItem(http.paths, `${field}.http.paths`, (path, at) => validatePath(path, at, errors));
  });
  eachItem(tls, 'spec.tls', ({ hosts, secretName }, at) => {
    eachItem(hosts, `${at}.hosts`, (host, path) => errors.allInvalid(path, host, hostErrors(host)));
    if (secretName) errors.allInvalid(`${at}.secretName`, secretName, dnsSubdomainErrors(secretName));
  });
  if (ingressClassName !== undefined)
    errors.allInvalid('spec.ingressClassName', ingressClassName, dnsSubdomainErrors(ingressClassName));
}

/**
 * Validates a host, which may be a wildcard such as `*.example.com`.
 * Source: apimachinery pkg/util/validation `IsWildcardDNS1123Subdomain`.
 */
function hostErrors(host: string): string[] {
  if (!host.includes('*')) return dnsSubdomainErrors(host);
  const pattern = `\\*\\.${subdomain}`;
  if (matches(pattern, host)) return [];
  const rule =
    "a wildcard DNS-1123 subdomain must start with '*.', followed by a valid DNS subdomain, which must consist of lower case alphanumeric characters, '-' or '.' and end with an alphanumeric character";
  return [regexError(rule, pattern, '*.example.com')];
}

const invalidPathSequences = ['//', '/./', '/../', '%2f', '%2F'];
const invalidPathSuffixes = ['/..', '/.'];

const validatePath: Check<HTTPIngressPath> = ({ path = '', pathType, backend }, field, errors) => {
  if (pathType === undefined) return errors.required(`${field}.pathType`, 'pathType must be specified');
  const refuse = (why: string): void => errors.invalid(`${field}.path`, path, why);
  const isExact = pathType === 'Exact' || pathType === 'Prefix';
  if (!isExact && pathType !== 'ImplementationSpecific')
    errors.notSupported(`${field}.pathType`, pathType, ['Exact', 'ImplementationSpecific', 'Prefix']);
  else if (!path.startsWith('/') && (isExact || path !== '')) refuse('must be an absolute path');
  if (isExact) {
    for (const sequence of invalidPathSequences)
      if (path.includes(sequence)) refuse(`must not contain '${sequence}'`);
    for (const suffix of invalidPathSuffixes)
      if (path.endsWith(suffix)) refuse(`cannot end with '${suffix}'`);
  }
  validateBackend(backend, `${field}.backend`, errors);
};

const validateBackend: Check<IngressBackend> = ({ service, resource }, field, errors) => {
  if (service && resource) return errors.invalid(field, '', 'cannot set both resource and service backends');
  if (resource) {
    const { apiGroup, kind, name } = resource;
    if (apiGroup !== undefined)
      errors.allInvalid(`${field}.resource.apiGroup`, apiGroup, dnsSubdomainErrors(apiGroup));
    for (const [part, text] of Object.entries({ kind, name }))
      requireName(`${field}.resource.${part}`, text, pathSegmentErrors, errors);
    return;
  }
  if (!service) return errors.invalid(field, '', 'resource or service backend is required');
  const at = `${field}.service`;
  requireName(`${at}.name`, service.name, dnsLabelErrors, errors);
  const { name, number } = service.port ?? {};
  if (name && number) errors.invalid(field, '', 'cannot set both port name & port number');
  else if (name) errors.allInvalid(`${at}.port.name`, name, portNameErrors(name));
  else if (number) errors.range(`${at}.port.number`, number, 1, 65_535);
  else errors.required(field, 'port name or number is required');
};

export const warnings: Warnings<Ingress> = ({ metadata, spec, status }, old) => {
  if (old) return [];
  const usesDeprecatedAnnotation =
    metadata.annotations?.[CLASS_ANNOTATION] !== undefined && spec?.ingressClassName === undefined;
  return [
    ...(usesDeprecatedAnnotation
      ? [`annotation "${CLASS_ANNOTATION}" is deprecated, please use 'spec.ingressClassName' instead`]
      : []),
    ...(status?.loadBalancer?.ingress ?? []).flatMap(({ ip }, i) =>
      ip ? nonCanonicalIpWarnings(ip, `status.loadBalancer.ingress[${i}]`) : [],
    ),
  ];
};
