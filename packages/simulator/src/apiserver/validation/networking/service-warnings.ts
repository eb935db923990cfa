/** Warns about a Service's ignored or deprecated fields. Source: pkg/api/service/warnings.go `GetWarningsForService`. */

import type { Service } from '../../../api/generated/core-v1.ts';
import { eachItem, type Warnings } from '../checks.ts';
import { isHeadless } from './cluster-ips.ts';
import { nonCanonicalIpWarnings } from './ip-addresses.ts';

const HINTS = 'service.kubernetes.io/topology-aware-hints';

export const warnings: Warnings<Service> = ({ metadata, spec = {} }) => {
  const { externalIPs = [], clusterIPs = [], loadBalancerIP, type, externalName } = spec;
  const headless = isHeadless(spec);
  const messages: string[] = [];
  if (metadata.annotations?.[HINTS] !== undefined)
    messages.push(
      `annotation ${HINTS} is deprecated, please use service.kubernetes.io/topology-mode instead`,
    );
  const warnIfNonCanonical = (field: string, texts: readonly string[]): void => {
    eachItem(texts, `spec.${field}`, (text, at) => messages.push(...nonCanonicalIpWarnings(text, at)));
  };
  if (headless) {
    if (loadBalancerIP) messages.push('spec.loadBalancerIP is ignored for headless services');
    if (externalIPs.length > 0) messages.push('spec.externalIPs is ignored for headless services');
    if (spec.sessionAffinity !== 'None')
      messages.push('spec.SessionAffinity is ignored for headless services');
  } else warnIfNonCanonical('clusterIPs', clusterIPs);
  warnIfNonCanonical('externalIPs', externalIPs);
  if (externalIPs.length > 0 && !headless && type !== 'ExternalName')
    messages.push('spec.externalIPs is deprecated and may no longer be implemented in some clusters');
  if (loadBalancerIP) messages.push(...nonCanonicalIpWarnings(loadBalancerIP, 'spec.loadBalancerIP'));
  warnIfNonCanonical('loadBalancerSourceRanges', spec.loadBalancerSourceRanges ?? []);
  if (type === 'ExternalName') {
    if (externalIPs.length > 0) messages.push('spec.externalIPs is ignored when spec.type is "ExternalName"');
  } else if (externalName) messages.push('spec.externalName is ignored when spec.type is not "ExternalName"');
  if (spec.trafficDistribution === 'PreferClose')
    messages.push('spec.trafficDistribution: "PreferClose" is deprecated; use "PreferSameZone"');
  return messages;
};
