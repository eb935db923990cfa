/** What the trace says about validating admission: each check as a gate, and which of the Pod's containers it reads. */

import type { KubeObject, Pod, TraceEvent } from '#engine';
import {
  isBuiltInPlugin,
  pluginOrder,
  VALIDATING_POLICIES,
  VALIDATING_WEBHOOKS,
} from '../../../../../engine/apiserver/admission/order.ts';
import { createRequestOf, podsOf } from '../../../../../explain/questions/requests.ts';
import { nameOf, ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { objectsOf, podVersions, writesOf } from '../../../../../explain/questions/versions.ts';
import { isBusyDay } from '../admission/day.ts';
import type { DayFacts } from '../admission/with-busy-day.tsx';

export const LISTS = ['initContainers', 'containers'] as const;
export type List = (typeof LISTS)[number];

export interface Gate {
  readonly name: string;
  readonly kind: 'plugin' | 'own plugin' | 'policy' | 'webhook';
  /** `not asked`: the Pod came by, but the check is switched off or doesn't apply. */
  readonly outcome: 'allowed' | 'warned' | 'rejected' | 'failed' | 'ignored' | 'not asked' | 'not reached';
  /** The lists of containers that it checks. Undefined if it may check anything. */
  readonly reads?: readonly List[];
}

export interface Container {
  readonly name: string;
  readonly isPrivileged: boolean;
}

export interface Facts extends DayFacts {
  readonly pod: string;
  readonly lists: Readonly<Record<List, readonly Container[]>>;
  readonly gates: readonly Gate[];
  readonly isStored: boolean;
  readonly rejection?: string;
  /** The Pod that came before this one, and the gate that stopped it. */
  readonly earlier?: { readonly pod: string; readonly stoppedBy?: string };
}

export const isClosed = ({ outcome }: Gate): boolean => outcome === 'rejected' || outcome === 'failed';

const LEVEL_LABEL = 'pod-security.kubernetes.io/enforce';
const MOST_CONTAINERS = 3;

interface Check {
  readonly plugin: string;
  readonly hook?: string | undefined;
}
type Result = TraceEvent<'admission.validated' | 'admission.failed'>;
type Policy = KubeObject & { spec?: Partial<Record<'validations' | 'variables', { expression: string }[]>> };
type Configuration = KubeObject & { webhooks?: { name: string }[] };

export function read(run: Run, pod: string): Facts | undefined {
  const facts = readPod(run, pod);
  const pods = podsOf(run);
  const key = pods[pods.indexOf(pod) - 1];
  const before = facts && key !== undefined && !isBusyDay(run) ? readPod(run, key) : undefined;
  if (!facts || !before) return facts;
  // The two Pods only share a picture if they met the same gates.
  const namesOf = ({ gates }: Facts): string => gates.map(({ name }) => name).join();
  const stoppedBy = before.gates.find(isClosed)?.name;
  if (namesOf(before) !== namesOf(facts) || (!stoppedBy && !before.isStored)) return facts;
  return { ...facts, earlier: { pod: before.pod, ...(stoppedBy && { stoppedBy }) } };
}

function readPod(run: Run, pod: string): Facts | undefined {
  const request = createRequestOf(run, pod);
  const validated = ofKind(request, 'object.validated')[0];
  if (!validated || validated.data.causes.length > 0) return undefined;
  const results = ofKind(request, 'admission.validated', 'admission.failed').filter(
    ({ id }) => id > validated.id,
  );
  const { ownChecks = [] } = validated.data;
  const policies = objectsOf<Policy>(run, 'ValidatingAdmissionPolicy', validated.id);
  const stopper = results.find(stops);
  const stoppedAt = stopper ? rankOf(stopper.data.plugin) : Number.POSITIVE_INFINITY;
  const isOwn = (plugin: string): boolean => ownChecks.some((each) => !each.hook && each.plugin === plugin);

  const namespace = pod.slice(0, pod.indexOf('/'));
  const labels = objectsOf(run, 'Namespace', validated.id).find(({ metadata }) => metadata.name === namespace)
    ?.metadata.labels;
  const hasQuota = objectsOf(run, 'ResourceQuota', validated.id).some(
    ({ metadata }) => metadata.namespace === namespace,
  );

  // The checks that the cluster has, whether or not this Pod met them. Other plugins only count if they stop it.
  const checks: Check[] = [
    { plugin: 'PodSecurity' },
    ...(hasQuota ? [{ plugin: 'ResourceQuota' }] : []),
    ...policies.map(({ metadata }) => ({ plugin: VALIDATING_POLICIES, hook: metadata.name })),
    ...ownChecks,
    ...objectsOf<Configuration>(run, 'ValidatingWebhookConfiguration', validated.id).flatMap(
      ({ webhooks = [] }) => webhooks.map(({ name }) => ({ plugin: VALIDATING_WEBHOOKS, hook: name })),
    ),
    ...results.filter(stops).map(({ data }) => data),
  ];
  const gates = [...new Map(checks.map((check) => [keyOf(check), check])).values()]
    .sort((a, b) => rankOf(a.plugin) - rankOf(b.plugin))
    .map((check): Gate => {
      const name = nameOfCheck(check);
      const kind = kindOf(check, isOwn(check.plugin));
      const own = results.filter(({ data }) => keyOf(data) === keyOf(check));
      const policy = policies.find(({ metadata }) => kind === 'policy' && metadata.name === name);
      const reads =
        check.plugin === 'PodSecurity' ? listsAtLevel(labels?.[LEVEL_LABEL]) : policy && listsIn(policy);
      const isBeyond =
        kind === 'own plugin' ? rankOf(check.plugin) >= stoppedAt : rankOf(check.plugin) > stoppedAt;
      return {
        name,
        kind,
        outcome: outcomeOf(own) ?? (isBeyond ? 'not reached' : 'not asked'),
        ...(reads && { reads }),
      };
    });

  const checked = podVersions(run, pod).findLast(({ event }) => event < validated.id)?.object as
    | Pod
    | undefined;
  const containersIn = (list: List): Container[] =>
    (checked?.spec[list] ?? [])
      .map(({ name, securityContext }) => ({ name, isPrivileged: securityContext?.privileged === true }))
      .sort((a, b) => Number(b.isPrivileged) - Number(a.isPrivileged))
      .slice(0, MOST_CONTAINERS);
  const { status = 0, message } = ofKind(request, 'response.sent')[0]?.data ?? {};
  const isStored =
    status < 400 && writesOf(run, pod).some(({ id, data }) => id > validated.id && data.version === 1);
  return {
    pod: nameOf(pod),
    lists: { initContainers: containersIn('initContainers'), containers: containersIn('containers') },
    gates,
    isStored,
    ...(status >= 400 && { rejection: message ?? '' }),
  };
}

const stops = (result: Result): boolean =>
  result.kind === 'admission.failed' ? !result.data.ignored : !result.data.allowed;

/** A policy's results also name its binding, in parentheses. */
const nameOfCheck = ({ plugin, hook }: Check): string =>
  plugin === VALIDATING_POLICIES ? (hook?.split(' (')[0] ?? plugin) : (hook ?? plugin);
const keyOf = (check: Check): string => `${check.plugin} ${nameOfCheck(check)}`;

/** A reader's own plugins run after the built-in ones. */
const rankOf = (plugin: string): number =>
  isBuiltInPlugin(plugin) ? pluginOrder.findIndex(({ name }) => name === plugin) : pluginOrder.length;

function kindOf({ plugin }: Check, isOwn: boolean): Gate['kind'] {
  if (plugin === VALIDATING_POLICIES) return 'policy';
  if (plugin === VALIDATING_WEBHOOKS) return 'webhook';
  return isOwn ? 'own plugin' : 'plugin';
}

function outcomeOf(results: readonly Result[]): Gate['outcome'] | undefined {
  const result = results.find(stops) ?? results.find(({ data }) => data.message) ?? results[0];
  if (!result) return undefined;
  if (result.kind === 'admission.failed') return result.data.ignored ? 'ignored' : 'failed';
  if (!result.data.allowed) return 'rejected';
  return result.data.message ? 'warned' : 'allowed';
}

const listsAtLevel = (level = 'privileged'): readonly List[] => (level === 'privileged' ? [] : LISTS);

/** A policy can only read a list that it names. */
function listsIn({ spec }: Policy): List[] {
  const expressions = [...(spec?.validations ?? []), ...(spec?.variables ?? [])]
    .map(({ expression }) => expression)
    .join(' ');
  return LISTS.filter((list) => expressions.includes(list));
}
