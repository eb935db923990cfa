/** Validates a NetworkPolicy. Source: pkg/apis/networking/validation `ValidateNetworkPolicy`. */

import type {
  IPBlock,
  NetworkPolicy,
  NetworkPolicyPeer,
  NetworkPolicyPort,
} from '../../../api/generated/networking-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import { ErrorList } from '../../../api/validation/field-errors.ts';
import { portNameErrors } from '../../../api/validation/text-formats.ts';
import { type Check, eachItem, type Validate, type ValidateUpdate, type Warnings } from '../checks.ts';
import { validateMetadata } from '../metadata.ts';
import { validateSelector } from '../pods/affinity.ts';
import { cidrErrors, isStrictSubset, nonCanonicalIpWarnings, parseCidr } from './ip-addresses.ts';

type Spec = NonNullable<DeepReadonly<NetworkPolicy>['spec']>;

export const validate: Validate<NetworkPolicy> = ({ metadata, spec }) => {
  const errors = validateMetadata(metadata);
  if (spec) validateSpec(spec, [], errors);
  return errors.causes;
};

/** Validates an update. An invalid CIDR block is allowed if the old policy already had it. */
export const validateUpdate: ValidateUpdate<NetworkPolicy> = ({ spec }, old) => {
  const errors = new ErrorList();
  const oldCidrs = blocksOf(old).flatMap(({ cidr, except = [] }) => [cidr, ...except]);
  if (spec) validateSpec(spec, oldCidrs, errors);
  return errors.causes;
};

/** Lists the peers of all rules, with their field paths. */
const peersOf = ({ ingress = [], egress = [] }: Spec): [DeepReadonly<NetworkPolicyPeer>, string][] => [
  ...ingress.flatMap(({ from = [] }, i) =>
    from.map((peer, j) => [peer, `spec.ingress[${i}].from[${j}]`] as [typeof peer, string]),
  ),
  ...egress.flatMap(({ to = [] }, i) =>
    to.map((peer, j) => [peer, `spec.egress[${i}].to[${j}]`] as [typeof peer, string]),
  ),
];

const blocksOf = ({ spec }: DeepReadonly<NetworkPolicy>): DeepReadonly<IPBlock>[] =>
  spec ? peersOf(spec).flatMap(([{ ipBlock }]) => (ipBlock ? [ipBlock] : [])) : [];

function validateSpec(spec: Spec, oldCidrs: readonly string[], errors: ErrorList): void {
  validateSelector(spec.podSelector, 'spec.podSelector', errors);
  const peers = peersOf(spec);
  for (const direction of ['ingress', 'egress'] as const) {
    eachItem(spec[direction], `spec.${direction}`, ({ ports }, field) => {
      eachItem(ports, `${field}.ports`, (port, at) => validatePort(port, at, errors));
      for (const [peer, at] of peers)
        if (at.startsWith(`${field}.`)) validatePeer(peer, at, oldCidrs, errors);
    });
  }
  const { policyTypes = [] } = spec;
  if (policyTypes.length > 2)
    errors.invalid('spec.policyTypes', policyTypes, 'may not specify more than two policyTypes');
  else eachItem(policyTypes, 'spec.policyTypes', (type, at) => errors.oneOf(at, type, ['Ingress', 'Egress']));
}

const validatePort: Check<NetworkPolicyPort> = ({ protocol, port, endPort }, field, errors) => {
  errors.oneOf(`${field}.protocol`, protocol, ['TCP', 'UDP', 'SCTP']);
  const refuseEnd = (why: string): void => {
    if (endPort !== undefined)
      errors.invalid(`${field}.endPort`, endPort, `may not be specified when \`port\` is ${why}`);
  };
  if (port === undefined) return refuseEnd('not specified');
  if (typeof port === 'string') {
    refuseEnd('non-numeric');
    return errors.allInvalid(`${field}.port`, port, portNameErrors(port));
  }
  errors.range(`${field}.port`, port, 1, 65_535);
  if (endPort === undefined) return;
  if (endPort < port) errors.invalid(`${field}.endPort`, port, 'must be greater than or equal to `port`');
  errors.range(`${field}.endPort`, endPort, 1, 65_535);
};

function validatePeer(
  { podSelector, namespaceSelector, ipBlock }: DeepReadonly<NetworkPolicyPeer>,
  field: string,
  oldCidrs: readonly string[],
  errors: ErrorList,
): void {
  if (podSelector) validateSelector(podSelector, `${field}.podSelector`, errors);
  if (namespaceSelector) validateSelector(namespaceSelector, `${field}.namespaceSelector`, errors);
  if (ipBlock) validateBlock(ipBlock, `${field}.ipBlock`, oldCidrs, errors);
  if (!podSelector && !namespaceSelector && !ipBlock) errors.required(field, 'must specify a peer');
  else if (ipBlock && (podSelector || namespaceSelector))
    errors.forbidden(field, 'may not specify both ipBlock and another peer');
}

function validateBlock(
  { cidr, except = [] }: DeepReadonly<IPBlock>,
  field: string,
  oldCidrs: readonly string[],
  errors: ErrorList,
): void {
  if (!cidr) return errors.required(`${field}.cidr`);
  const check = (at: string, text: string): void => {
    if (!oldCidrs.includes(text)) errors.allInvalid(at, text, cidrErrors(text));
  };
  check(`${field}.cidr`, cidr);
  const block = parseCidr(cidr);
  if (!block) return;
  eachItem(except, `${field}.except`, (text, at) => {
    check(at, text);
    const part = parseCidr(text);
    if (part && !isStrictSubset(block, part)) errors.invalid(at, text, 'must be a strict subset of `cidr`');
  });
}

export const warnings: Warnings<NetworkPolicy> = ({ spec }) =>
  (spec ? peersOf(spec) : []).flatMap(([{ ipBlock }, field]) =>
    ipBlock
      ? [
          ...nonCanonicalIpWarnings(ipBlock.cidr, `${field}.ipBlock.cidr`),
          ...(ipBlock.except ?? []).flatMap((text, i) =>
            nonCanonicalIpWarnings(text, `${field}.ipBlock.except[${i}]`),
          ),
        ]
      : [],
  );
