/**
 * Reads mutating admission from a trace: which mutators (plugins, webhooks and policies) were called, and
 * which lines of the Pod's YAML each one wrote.
 */

import { isQuantity, quantityMillis } from '@one-pod/simulator/api/quantities.ts';
import {
  isBuiltInPlugin,
  MUTATING_WEBHOOKS,
  pluginOrder,
} from '@one-pod/simulator/internal/apiserver/admission/order.ts';
import { tolerates } from '@one-pod/simulator/plugin-api/scheduling/taints.ts';
import type { Pod, TraceEvent } from '#engine';
import {
  changesIn,
  describeChange,
  findLastingChanges,
  type PodChange,
} from '../../../../../explain/change/pod-changes.ts';
import { linesOf } from '../../../../../explain/questions/lines.ts';
import { podCreationEventsOf } from '../../../../../explain/questions/requests.ts';
import { nameOf, ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { podVersions } from '../../../../../explain/questions/versions.ts';
import { buildLineHistory, TOKEN_PATH, type TrackedLine } from './line-history.ts';

/** The plugins that change an ordinary Pod. Others are drawn when they change or reject it. */
const usualPlugins = ['ServiceAccount', 'Priority', 'DefaultTolerationSeconds'] as const;

export interface Mutator {
  readonly name: string;
  readonly kind: 'plugin' | 'own plugin' | 'webhook' | 'policy';
  readonly outcome: 'changed' | 'unchanged' | 'off' | 'rejected' | 'failed' | 'ignored' | 'not reached';
  /** How many lines the mutator wrote in the first round of admission, and in the second (reinvocation). */
  readonly written: readonly [number, number];
  /** What the mutator changed in each round. */
  readonly changes: readonly [PodChange[], PodChange[]];
  /** The descriptions of the changes that a default or a later mutator reverted. */
  readonly undone: readonly string[];
  /** The indexes of the Pod versions that this mutator produced. */
  readonly versions: readonly number[];
}

export interface Facts {
  readonly pod: string;
  readonly mutators: readonly Mutator[];
  /** Whether to draw a second round of admission (reinvocation). False if nothing happened in it. */
  readonly hasSecondRound: boolean;
  readonly lines: readonly TrackedLine[];
  readonly sender: 'kubectl' | 'a controller';
  readonly containers: readonly { readonly name: string; readonly hasToken: boolean }[];
  /** The first container's limits, in thousandths of a CPU or a byte. */
  readonly limitMillis: Readonly<Record<string, number>>;
  /** The `tolerationSeconds` of each toleration for an unreachable node, or null for forever. Only the first counts. */
  readonly waits: readonly (number | null)[];
  /** A field that a webhook set, and that the API server dropped because a Pod has no such field. */
  readonly unknownField?: string | undefined;
  /** The error message, if mutating admission rejected the Pod. */
  readonly rejection?: string;
  /** Why validation rejected the Pod after this step, such as for two containers with one name. */
  readonly invalid?: string;
}

/**
 * The index of the first mutator's stop, after "Sent" and "Defaults". Each mutator has one stop, and the
 * second round follows them.
 */
export const FIRST_MUTATOR_STOP = 2;

const EMPTY_JSON = /^(?:null|false|0|""|\[\]|\{\})$/;
const UNREACHABLE = { key: 'node.kubernetes.io/unreachable', effect: 'NoExecute' } as const;

const kinds = [
  'hook.called',
  'admission.mutated',
  'admission.passed',
  'admission.failed',
  'admission.validated',
] as const;
type Call = TraceEvent<(typeof kinds)[number]>;

export function read(run: Run, pod: string): Facts | undefined {
  const request = podCreationEventsOf(run, pod);
  const validated = request.findIndex(({ kind }) => kind === 'object.validated');
  const events = validated < 0 ? request : request.slice(0, validated);
  const calls = ofKind(events, ...kinds);
  if (validated < 0 && calls.length === 0) return undefined;

  const versions = podVersions(run, pod).filter(({ event }) => event <= (events.at(-1)?.id ?? 0));
  const secondRound = ofKind(events, 'admission.reinvoked')[0]?.id ?? Number.POSITIVE_INFINITY;
  const linesWritten = (version: number): number =>
    linesOf(versions.slice(0, version + 1)).filter((line) => line.version === version).length;
  const last = calls.at(-1);
  const isRejected = validated < 0;
  const stoppedAt =
    isRejected && last && last.id < secondRound ? rankOf(last.data.plugin) : Number.POSITIVE_INFINITY;

  const plugins = new Map<string, string>(usualPlugins.map((name) => [name, name]));
  for (const call of calls) plugins.set(callerOf(call), call.data.plugin);
  const mutators = [...plugins]
    .sort(([, a], [, b]) => rankOf(a) - rankOf(b))
    .map(([name, plugin]): Mutator => {
      const mutatorCalls = calls.filter((call) => callerOf(call) === name);
      const producedVersions = versions.flatMap(({ event }, version) =>
        mutatorCalls.some(({ id }) => id === event) ? [version] : [],
      );
      const inRound = (isSecond: boolean): number =>
        producedVersions
          .filter((version) => (versions[version]?.event ?? 0) > secondRound === isSecond)
          .reduce((sum, version) => sum + linesWritten(version), 0);
      const changesInRound = (isSecond: boolean): PodChange[] =>
        changesIn(mutatorCalls.filter(({ id }) => id > secondRound === isSecond));
      const lasting = findLastingChanges(mutatorCalls, versions.at(-1)?.object).map(describeChange);
      return {
        name,
        kind: kindOf(name, plugin),
        outcome:
          rankOf(plugin) > stoppedAt
            ? 'not reached'
            : outcomeOf(mutatorCalls, isRejected && mutatorCalls.at(-1) === last),
        written: [inRound(false), inRound(true)],
        changes: [changesInRound(false), changesInRound(true)],
        undone: changesIn(mutatorCalls)
          .map(describeChange)
          .filter((change) => !lasting.includes(change)),
        versions: producedVersions,
      };
    });

  const stopOf = (version: number): number => {
    if ((versions[version]?.event ?? 0) > secondRound) return FIRST_MUTATOR_STOP + mutators.length;
    const writer = mutators.findLastIndex(({ versions: [first] }) => first !== undefined && first <= version);
    return writer < 0 ? Math.min(version, 1) : FIRST_MUTATOR_STOP + writer;
  };

  const {
    containers = [],
    volumes,
    tolerations,
  } = (versions.at(-1)?.object as Partial<Pod> | undefined)?.spec ?? {};
  const { message = '' } = ofKind(request, 'response.sent')[0]?.data ?? {};
  return {
    pod: nameOf(pod),
    mutators,
    hasSecondRound: calls.some(({ id, kind }) => id > secondRound && kind !== 'admission.passed'),
    lines: buildLineHistory(versions, stopOf),
    sender: versions[0]?.author.role === 'controller' ? 'a controller' : 'kubectl',
    limitMillis: Object.fromEntries(
      Object.entries(containers[0]?.resources?.limits ?? {})
        .filter(([, amount]) => isQuantity(`${amount}`))
        .map(([resource, amount]) => [resource, quantityMillis(`${amount}`)]),
    ),
    containers: containers.map(({ name, volumeMounts = [] }) => ({
      name,
      hasToken: volumeMounts.some((mount) => {
        const { projected, secret } = volumes?.find((volume) => volume?.name === mount.name) ?? {};
        return secret
          ? mount.mountPath === TOKEN_PATH
          : projected?.sources?.some((source) => source?.serviceAccountToken);
      }),
    })),
    waits: (tolerations ?? [])
      .filter((each) => each && tolerates(each, UNREACHABLE))
      .map(({ tolerationSeconds }) => tolerationSeconds ?? null),
    unknownField: ofKind(calls, 'admission.mutated').flatMap(findUnknownFields)[0],
    ...(isRejected && { rejection: message }),
    ...(ofKind(request, 'object.validated')[0]?.data.causes[0] && { invalid: message }),
  };
}

/** Returns the fields that a patch adds, but that its result lacks. Known fields are dropped too if empty. */
function findUnknownFields({ data }: TraceEvent<'admission.mutated'>): string[] {
  return (data.returned ?? []).flatMap((operation) => {
    if (operation.op !== 'add' || EMPTY_JSON.test(JSON.stringify(operation.value))) return [];
    const keys = operation.path.split('/').slice(1);
    const stored = keys.reduce<unknown>((parent, key) => Object(parent)[key], data.object);
    // In a path, `-` is the end of a list, and `~` escapes a character in a label's name.
    if (stored !== undefined || /\/-|~/.test(operation.path)) return [];
    return keys.join('.').replace(/\.(\d+)/g, '[$1]');
  });
}

export const hasNoToken = ({ containers, rejection, invalid }: Facts): boolean =>
  (rejection ?? invalid) === undefined && containers.every(({ hasToken }) => !hasToken);

/** Whether the ServiceAccount plugin's mount is still there, but its volume no longer holds a token. */
export const hasEmptyMount = (facts: Facts): boolean =>
  hasNoToken(facts) &&
  facts.lines.some(({ tokenOf, removed, tone }) => tokenOf && !removed && tone !== 'reader');

const callerOf = ({ data }: Call): string => ('hook' in data ? data.hook : undefined) ?? data.plugin;

/** Returns a plugin's position in the call order. A reader's plugins run after the built-in ones. */
function rankOf(plugin: string): number {
  const rank = pluginOrder.findIndex(({ name }) => name === plugin);
  return rank < 0 ? pluginOrder.length : rank;
}

function kindOf(name: string, plugin: string): Mutator['kind'] {
  if (name !== plugin) return plugin === MUTATING_WEBHOOKS ? 'webhook' : 'policy';
  return isBuiltInPlugin(plugin) ? 'plugin' : 'own plugin';
}

function outcomeOf(calls: readonly Call[], endedTheRequest: boolean): Mutator['outcome'] {
  if (endedTheRequest) return calls.at(-1)?.kind === 'admission.validated' ? 'rejected' : 'failed';
  if (ofKind(calls, 'admission.mutated').length > 0) return 'changed';
  if (ofKind(calls, 'admission.failed').length > 0) return 'ignored';
  return ofKind(calls, 'admission.passed').some(({ data }) => data.isDisabled) ? 'off' : 'unchanged';
}
