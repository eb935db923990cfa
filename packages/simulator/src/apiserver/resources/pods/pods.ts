import type {
  ContainerState,
  ContainerStatus,
  Pod,
  PodCondition,
  PodStatus,
} from '../../../api/generated/core-v1.ts';
import { type DeepReadonly, deepCopy, deepEqual, type KubeObject, type Time } from '../../../api/object.ts';
import { qosClass } from '../../../api/qos-class.ts';
import { syncAppArmor } from '../../defaults/app-armor.ts';
import { mergeMatchLabelKeys } from '../../defaults/match-label-keys.ts';
import { gatedCondition } from '../../defaults/optional-fields.ts';
import { defaultPod } from '../../defaults/pod.ts';
import type { Resource } from '../../resource.ts';
import { validatePod } from '../../validation/pods/pod.ts';
import { podWarnings } from '../../validation/pods/pod-warnings.ts';
import { podSubresources } from './pod-subresources.ts';

/** How the API server stores, defaults and validates Pods. Source: pkg/registry/core/pod/strategy.go. */
export const pods: Resource<Pod> = {
  group: '',
  version: 'v1',
  resource: 'pods',
  kind: 'Pod',
  singular: 'pod',
  shortNames: ['po'],
  categories: ['all'],
  namespaced: true,
  returnsDeleted: true,
  defaults: (draft) => {
    addRequired(draft);
    // Drop this field, because its feature gate is off.
    delete draft.spec.schedulingGroup;
    defaultPod(draft);
    syncAddresses(draft);
  },
  addRequired,
  canonicalize: syncAddresses,
  printAlways: withTimes,
  prepareForCreate: (draft, now, warn) => {
    const gated = (draft.spec.schedulingGates?.length ?? 0) > 0;
    draft.metadata.generation = 1;
    const { affinity, topologySpreadConstraints } = draft.spec;
    if (affinity || topologySpreadConstraints) mergeMatchLabelKeys(draft);
    if (draft.metadata.annotations) syncAppArmor(draft, warn);
    draft.status = {
      phase: 'Pending',
      ...(gated && { conditions: [gatedCondition(now)] }),
      qosClass: qosClass(draft),
    };
  },
  prepareForUpdate: (draft, old) => {
    draft.status = deepCopy<PodStatus>(old.status);
    if (!deepEqual(draft.spec, old.spec)) draft.metadata.generation = (old.metadata.generation ?? 0) + 1;
  },
  validate: validatePod,
  warnings: podWarnings,
  loadValidation: async () => ({
    validateUpdate: (await import('../../validation/pods/pod-update.ts')).validatePodUpdate,
  }),
  gracePeriodSeconds: ({ spec, status }, asked) => {
    if (!spec.nodeName || status.phase === 'Failed' || status.phase === 'Succeeded') return 0;
    const period = asked ?? spec.terminationGracePeriodSeconds ?? 0;
    return period < 0 ? 1 : period;
  },
  fieldNames: [...Object.keys(selectableFieldsOf({} as Pod)), 'status.podIPs'],
  trigger: { field: 'spec.nodeName', of: ({ spec }) => spec.nodeName ?? '' },
  fields: selectableFieldsOf,
  loadTable: async () => (await import('./pod-table.ts')).podTable,
  subresources: podSubresources,
};

/** Adds an empty spec and container list if they're missing. In Go, these fields always exist. */
function addRequired(draft: KubeObject): void {
  const spec = ((draft as Pod).spec ??= { containers: [] });
  spec.containers ??= [];
}

function selectableFieldsOf({ spec, status }: DeepReadonly<Partial<Pod>>): Readonly<Record<string, string>> {
  return {
    'spec.nodeName': spec?.nodeName ?? '',
    'spec.host': spec?.nodeName ?? '',
    'spec.restartPolicy': spec?.restartPolicy ?? '',
    'spec.schedulerName': spec?.schedulerName ?? '',
    'spec.serviceAccountName': spec?.serviceAccountName ?? '',
    'spec.hostNetwork': String(spec?.hostNetwork ?? false),
    'status.phase': status?.phase ?? '',
    'status.podIP': status?.podIP ?? '',
    'status.nominatedNodeName': status?.nominatedNodeName ?? '',
  };
}

/** Sets missing timestamps, such as a condition's lastProbeTime, to `null`, as in a real server's JSON. */
function withTimes(draft: KubeObject): KubeObject {
  const status = { ...(draft as Pod).status };
  status.conditions &&= status.conditions.map(withProbeTime);
  status.initContainerStatuses &&= status.initContainerStatuses.map(withEndTimes);
  status.containerStatuses &&= status.containerStatuses.map(withEndTimes);
  status.ephemeralContainerStatuses &&= status.ephemeralContainerStatuses.map(withEndTimes);
  return { ...draft, status } as KubeObject;
}

function withProbeTime(condition: PodCondition): PodCondition {
  if (condition.lastProbeTime !== undefined) return condition;
  const { type, status, lastProbeTime: _, ...others } = condition;
  return { type, status, lastProbeTime: null as unknown as Time, ...others };
}

function withEndTimes(container: ContainerStatus): ContainerStatus {
  const ended = [container.state?.terminated, container.lastState?.terminated];
  if (ended.every((state) => !state || (state.startedAt && state.finishedAt))) return container;
  const shown = (state: ContainerState | undefined): ContainerState | undefined =>
    state?.terminated && {
      ...state,
      terminated: { ...({ startedAt: null, finishedAt: null } as object), ...state.terminated },
    };
  return {
    ...container,
    ...(container.state && { state: shown(container.state) ?? container.state }),
    ...(container.lastState && { lastState: shown(container.lastState) ?? container.lastState }),
  };
}

/**
 * Keeps podIP and podIPs in sync. Older kubelets only set podIP, so it wins if the two disagree.
 * Source: pkg/apis/core/v1/conversion.go.
 */
function syncAddresses({ status }: Pod): void {
  const { podIP, podIPs } = status ?? {};
  if (podIP && podIPs?.[0]?.ip !== podIP) status.podIPs = [{ ip: podIP }];
  else if (!podIP && podIPs?.[0]?.ip) status.podIP = podIPs[0].ip;
}
