/** Works out which types of request an admission rule and its bindings match, such as `create` or `exec`. */
import { ruleMatches } from '../../apiserver/admission/matching.ts';
import type { MatchResources, NamedRule } from '../../apiserver/admission/policies/policy.ts';
import type { AdmissionAttributes } from '../../plugin-api/admission/admission.ts';
import { TRIAL_REQUESTS, type TrialRequest } from './send-options.ts';
import type { TrialRule } from './trace-events.ts';

type Test = (rule: NamedRule) => boolean;

export function matchedRequests(
  match: MatchResources,
  bindings: readonly MatchResources[],
): Pick<TrialRule, 'requests' | 'otherRequests' | 'busyWith'> {
  const { resourceRules = [] } = match;
  const isNamed = (test: Test, isExcluded: Test = () => false): boolean => {
    const admits = ({ resourceRules = [], excludeResourceRules = [] }: MatchResources): boolean =>
      (resourceRules.length === 0 || resourceRules.some(test)) && !excludeResourceRules.some(isExcluded);
    return resourceRules.length > 0 && admits(match) && (bindings.length === 0 || bindings.some(admits));
  };
  const gets = (operation: string, group: string, resource: string, subresource = ''): boolean => {
    const request = {
      operation,
      resource: { group, version: 'v1', resource },
      subresource,
      namespace: 'any',
    };
    const test: Test = (rule) =>
      !rule.resourceNames?.length && ruleMatches(rule, request as AdmissionAttributes);
    return isNamed(test, test);
  };
  const subresources = resourceRules.flatMap(({ operations, resources }) =>
    resources.flatMap((resource) => {
      const [, subresource = ''] = resource.split('/');
      if (subresource !== '*') return subresource || [];
      return operations.some((each) => each === '*' || each === 'UPDATE') ? 'status' : [];
    }),
  );
  // Probe with a resource that doesn't exist, which only a wildcard matches.
  const getsAll = ['CREATE', 'UPDATE', 'DELETE'].some((operation) => gets(operation, 'any.test', 'any'));
  const getsPodUpdates = gets('UPDATE', '', 'pods') || gets('UPDATE', '', 'pods', 'status');
  return {
    requests: TRIAL_REQUESTS.filter((request) => isNamed((rule) => coversRequest(rule, request))),
    otherRequests: [...new Set(subresources)].filter(
      (name) => !TRIAL_REQUESTS.includes(name as TrialRequest),
    ),
    ...((getsAll || getsPodUpdates) && { busyWith: getsAll ? 'every resource' : 'pod updates' }),
  };
}

export const coversPodUpdates = (rule: NamedRule): boolean =>
  coversRequest(rule, 'update') &&
  (rule.apiGroups ?? ['']).some((group) => group === '' || group === '*') &&
  rule.resources.some((resource) => /^(?:pods|\*)(?:\/\*)?$/.test(resource));

const operationOf: Readonly<Record<TrialRequest, string>> = {
  create: 'CREATE',
  update: 'UPDATE',
  delete: 'DELETE',
  scale: 'UPDATE',
  resize: 'UPDATE',
  exec: 'CONNECT',
  attach: 'CONNECT',
  portforward: 'CONNECT',
  ephemeralcontainers: 'UPDATE',
  eviction: 'CREATE',
};

function coversRequest({ operations, resources }: NamedRule, request: TrialRequest): boolean {
  const operation = operationOf[request];
  const wanted = operation.toLowerCase() === request ? '' : request;
  return (
    operations.some((each) => each === '*' || each === operation) &&
    resources.some((resource) => {
      const [plural, subresource = ''] = resource.split('/');
      if (subresource !== '*') return subresource === wanted;
      return wanted === '' || plural === '*' || (plural === 'pods') === (wanted !== 'scale');
    })
  );
}
