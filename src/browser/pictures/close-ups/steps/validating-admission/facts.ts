/** Reads validating admission from a trace: the result of each check ("gate"), and the Pod fields it read. */

import {
  isBuiltInPlugin,
  pluginOrder,
  VALIDATING_POLICIES,
  VALIDATING_WEBHOOKS,
} from '@one-pod/simulator/internal/apiserver/admission/order.ts';
import type { FieldRead } from '@one-pod/simulator/internal/apiserver/trace-events.ts';
import type { Container, KubeObject, Pod, TraceEvent } from '#engine';
import {
  podCreationEventsOf,
  podsOf,
  warnedLevelOf,
  warningsOf,
} from '../../../../../explain/questions/requests.ts';
import { authorOf, RESULTS } from '../../../../../explain/questions/rule-verdicts.ts';
import { endOfSetup, isCreation, nameOf, ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { objectsOf, podVersions, writesOf } from '../../../../../explain/questions/versions.ts';

/** A field of the Pod's spec or metadata, such as `containers` or `labels`. */
export interface PodField {
  readonly name: string;
  /** A summary of the field's value, or of the last subfield that a policy read. */
  readonly content: string;
  /** The subfields that a policy looked for in vain, if there are several. No single one is to blame. */
  readonly missing?: readonly string[];
}

export interface Gate {
  readonly name: string;
  readonly kind: 'plugin' | 'own plugin' | 'policy' | 'webhook';
  /**
   * The check's result. `not asked` means that the Pod reached it, but it's switched off or doesn't apply.
   */
  readonly outcome:
    | 'allowed'
    | 'warned'
    | 'audited'
    | 'rejected'
    | 'failed'
    | 'ignored'
    | 'not asked'
    | 'not reached';
  /** The fields that the check read, most recent first. Unknown for a webhook. */
  readonly reads?: readonly PodField[];
  /**
   * Each rule's message, or else its expression. Only set for `BOOK_POLICY`, because other policies' messages,
   * such as "This Pod breaks rule 1", may be false for a Pod that passes.
   */
  readonly rules?: readonly string[];
  /** The names of the fields to highlight if the check rejects the Pod. */
  readonly blames: readonly string[];
  /** The enforced level, `baseline`, `restricted` or `off`. Only set for the PodSecurity plugin. */
  readonly level?: string;
  /** The stricter level that PodSecurity warned about. */
  readonly warnedLevel?: string;
}

export interface Facts {
  readonly pod: string;
  /** Up to `MAX_PARTS` fields to draw: those that the deciding gate read, and then the container lists. */
  readonly parts: readonly PodField[];
  /** The line of the first warning about a policy's file. */
  readonly warnedLine?: number | undefined;
  readonly gates: readonly Gate[];
  readonly isStored: boolean;
  readonly rejection?: string;
  /** The Pod that came before this one, and the gate that stopped it. */
  readonly earlier?: { readonly pod: string; readonly stoppedBy?: string };
}

export const isClosed = ({ outcome }: Gate): boolean => outcome === 'rejected' || outcome === 'failed';

/** Whether a gate is switched off. No Pod stops at it, and it's only drawn if it's the only gate. */
export const isOff = (gate: Gate): boolean =>
  gate.level === 'off' && !isClosed(gate) && gate.outcome !== 'warned';

/** The policy in step 9's program. Its name would mislead once it has a rule about something else. */
export const BOOK_POLICY = 'no-privileged';

const LEVEL_LABEL = 'pod-security.kubernetes.io/enforce';
const MAX_PARTS = 2;

interface Check {
  readonly plugin: string;
  readonly hook?: string | undefined;
}
type Result = TraceEvent<'admission.validated' | 'admission.failed'>;
type Policy = KubeObject & { spec?: { validations?: { message?: string; expression: string }[] } };
type Configuration = KubeObject & { webhooks?: { name: string }[] };

export function read(run: Run, pod: string): Facts | undefined {
  const facts = readPod(run, pod);
  const pods = podsOf(run);
  const key = pods[pods.indexOf(pod) - 1];
  const isAfterSetup = key !== undefined && (podCreationEventsOf(run, key)[0]?.id ?? 0) > endOfSetup(run);
  const before = facts && isAfterSetup ? readPod(run, key) : undefined;
  if (!facts || !before) return facts;
  // Only draw the earlier Pod too if the same checks apply to both.
  const namesOf = ({ gates }: Facts): string => gates.map(({ name }) => name).join();
  const stoppedBy = before.gates.find(isClosed)?.name;
  if (namesOf(before) !== namesOf(facts) || (!stoppedBy && !before.isStored)) return facts;
  return { ...facts, earlier: { pod: before.pod, ...(stoppedBy && { stoppedBy }) } };
}

function readPod(run: Run, pod: string): Facts | undefined {
  const request = podCreationEventsOf(run, pod);
  const validated = ofKind(request, 'object.validated')[0];
  if (!validated || validated.data.causes.length > 0) return undefined;
  const results = ofKind(request, 'admission.validated', 'admission.failed').filter(
    ({ id }) => id > validated.id,
  );
  const { ownChecks = [] } = validated.data;
  const policies = objectsOf<Policy>(run, 'ValidatingAdmissionPolicy', validated.id);
  const stopper = results.find(isRejection);
  const stoppedAt = stopper ? rankOf(stopper.data.plugin) : Number.POSITIVE_INFINITY;
  const isReaderPlugin = (plugin: string): boolean =>
    ownChecks.some((each) => !each.hook && each.plugin === plugin);

  const namespace = pod.slice(0, pod.indexOf('/'));
  const labels = objectsOf(run, 'Namespace', validated.id).find(({ metadata }) => metadata.name === namespace)
    ?.metadata.labels;
  const hasQuota = objectsOf(run, 'ResourceQuota', validated.id).some(
    ({ metadata }) => metadata.namespace === namespace,
  );

  const level = ['baseline', 'restricted'].find((each) => each === labels?.[LEVEL_LABEL]);
  const checked = podVersions(run, pod).findLast(({ event }) => event < validated.id)?.object as
    | Pod
    | undefined;
  const lists = (['containers', 'initContainers'] as const)
    .map((list) => ({ name: list, content: contentOf(checked?.spec[list]) }))
    .filter(({ content }) => content);
  const evaluations = ofKind(request, 'policy.evaluated')
    .filter(({ id }) => id > validated.id)
    .map(({ data }) => data)
    .sort((a, b) => RESULTS.indexOf(a.result) - RESULTS.indexOf(b.result));

  // List the configured checks, even those that the Pod didn't reach, plus any other plugin that rejected it.
  const checks: Check[] = [
    { plugin: 'PodSecurity' },
    ...(hasQuota ? [{ plugin: 'ResourceQuota' }] : []),
    ...policies.map(({ metadata }) => ({ plugin: VALIDATING_POLICIES, hook: metadata.name })),
    ...ownChecks,
    ...objectsOf<Configuration>(run, 'ValidatingWebhookConfiguration', validated.id).flatMap(
      ({ webhooks = [] }) => webhooks.map(({ name }) => ({ plugin: VALIDATING_WEBHOOKS, hook: name })),
    ),
    ...results.filter(isRejection).map(({ data }) => data),
  ];
  const gates = [...new Map(checks.map((check) => [keyOf(check), check])).values()]
    .sort((a, b) => rankOf(a.plugin) - rankOf(b.plugin))
    .map((check): Gate => {
      const name = authorOf(check);
      const kind = kindOf(check, isReaderPlugin(check.plugin));
      const checkResults = results.filter(({ data }) => keyOf(data) === keyOf(check));
      const evaluation = evaluations.find(({ policy }) => kind === 'policy' && policy === name);
      const reads =
        check.plugin === 'PodSecurity'
          ? level
            ? lists
            : []
          : evaluation && groupReadsByField(evaluation.reads);
      const isBeyond =
        kind === 'own plugin' ? rankOf(check.plugin) >= stoppedAt : rankOf(check.plugin) > stoppedAt;
      // Find the offending fields. PodSecurity's message names the containers. For a policy, use its last
      // read.
      const reasons = checkResults.find(isRejection)?.data.message?.split('violates PodSecurity')[1];
      const blamed = reasons
        ? lists.filter((list) => checked?.spec[list.name]?.some((each) => reasons.includes(`"${each.name}"`)))
        : (reads?.slice(0, 1) ?? []);
      const warnedLevel = check.plugin === 'PodSecurity' && warnedLevelOf(warningsOf(request));
      const hasWarned =
        Boolean(warnedLevel) ||
        ofKind(request, 'hook.remarked').some(({ data }) => data.isWarning && data.hook === name);
      const rules = policies
        .find(({ metadata }) => name === BOOK_POLICY && metadata.name === name)
        ?.spec?.validations?.map(({ message, expression }) => message || expression.replace(/\s+/g, ' '));
      return {
        name,
        kind,
        ...(rules && { rules }),
        ...(warnedLevel && { warnedLevel }),
        blames: blamed.map((part) => part.name),
        ...(check.plugin === 'PodSecurity' && { level: level ?? 'off' }),
        outcome:
          (evaluation ? outcomes[evaluation.result] : outcomeOf(checkResults, hasWarned)) ??
          (isBeyond ? 'not reached' : 'not asked'),
        ...(reads && { reads }),
      };
    });

  const parts = [
    ...((gates.find(isClosed) ?? gates.findLast(({ reads }) => reads?.length))?.reads ?? []),
    ...lists,
  ];
  const { status = 0, message } = ofKind(request, 'response.sent')[0]?.data ?? {};
  const isStored =
    status < 400 && writesOf(run, pod).some((write) => write.id > validated.id && isCreation(write));
  return {
    pod: nameOf(pod),
    parts: [...new Map(parts.map((part) => [part.name, part])).values()].slice(0, MAX_PARTS),
    warnedLine: ofKind(run.events, 'manifest.noted').find(({ data }) => data.isWarning)?.data.line,
    gates,
    isStored,
    ...(status >= 400 && { rejection: message ?? '' }),
  };
}

function contentOf(containers: readonly Container[] = []): string {
  if (containers.some(({ securityContext }) => securityContext?.privileged)) return 'privileged: true';
  return containers.length > 0 && containers.every(({ securityContext }) => !securityContext)
    ? 'no securityContext'
    : containers.map(({ name }) => name).join(', ');
}

const isRejection = (result: Result): boolean =>
  result.kind === 'admission.failed' ? !result.data.ignored : !result.data.allowed;

const keyOf = (check: Check): string => `${check.plugin} ${authorOf(check)}`;

/** Returns a plugin's position in the admission chain. The reader's plugins run after the built-in ones. */
const rankOf = (plugin: string): number =>
  isBuiltInPlugin(plugin) ? pluginOrder.findIndex(({ name }) => name === plugin) : pluginOrder.length;

function kindOf({ plugin }: Check, isReaderPlugin: boolean): Gate['kind'] {
  if (plugin === VALIDATING_POLICIES) return 'policy';
  if (plugin === VALIDATING_WEBHOOKS) return 'webhook';
  return isReaderPlugin ? 'own plugin' : 'plugin';
}

function outcomeOf(results: readonly Result[], hasWarned: boolean): Gate['outcome'] | undefined {
  const result = results.find(isRejection) ?? results.find(({ data }) => data.message) ?? results[0];
  if (!result) return undefined;
  if (result.kind === 'admission.failed') return result.data.ignored ? 'ignored' : 'failed';
  if (!result.data.allowed) return 'rejected';
  return hasWarned || result.data.message ? 'warned' : 'allowed';
}

const outcomes = {
  'not matched': 'not asked',
  allowed: 'allowed',
  audited: 'audited',
  warned: 'warned',
  denied: 'rejected',
  failed: 'failed',
  ignored: 'ignored',
} as const;

/**
 * Groups a policy's reads by field, most recent first. Expressions short-circuit, so the last read usually
 * decided the result.
 */
function groupReadsByField(reads: readonly FieldRead[] = []): PodField[] {
  const parentOf = ({ path }: FieldRead): string => path.slice(0, -1).join();
  const parts = reads
    .filter(({ path }) => path[0] === 'object')
    .map(({ path, value }): PodField => {
      const name = String(path[2] ?? path[1]);
      if (path.length <= 3) return { name, content: value ?? 'not set' };
      if (value !== undefined) return { name, content: `${path.at(-1)}: ${value}` };
      const missing = reads
        .filter((each) => each.value === undefined && parentOf(each) === parentOf({ path }))
        .map((each) => String(each.path.at(-1)));
      return missing.length > 1
        ? { name, content: `lacks ${missing.length} fields`, missing }
        : { name, content: `no ${path.at(-1)}` };
    })
    .reverse();
  return parts.filter((part) => part === parts.find(({ name }) => name === part.name));
}
