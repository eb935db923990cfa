/**
 * Candidate fixes for a manifest. None is shown until the whole rehearsal has been rerun with it. A
 * simulation can't reveal every harm, such as corrupt data, so each remedy is only offered where it's safe.
 */
import type { Service } from '@one-pod/simulator/api/generated/core-v1.ts';
import { labelSelector } from '@one-pod/simulator/api/selectors.ts';
import type { FieldPlace } from '../../../explain/manifest/lines.ts';
import { parseFieldPath, valueAt } from '../../../explain/manifest/lines.ts';
import { isLikelyTypo } from '../../../explain/manifest/near-names.ts';
import { templatesOf, type WorkloadTemplate } from '../../../explain/manifest/templates.ts';
import type { ManifestEdit } from './edit.ts';
import type { RehearsalPlan, RehearsedWorkload } from './plan.ts';
import type { EventOutcome } from './report.ts';
import { sharesFolder } from './volumes.ts';

export interface Remedy {
  readonly title: string;
  readonly cost: string;
  readonly edits: readonly ManifestEdit[];
  /** An object to append to the manifest as a new document. */
  readonly adds?: object;
  /**
   * The worst outcome that still counts as fixed. The default is `loses-requests`, which is reported
   * separately.
   */
  readonly settlesFor?: EventOutcome;
}

export const field = (document: number, path: string): FieldPlace => ({
  document,
  path: parseFieldPath(path),
});
const set = (document: number, path: string, value?: unknown): ManifestEdit => ({
  ...field(document, path),
  value,
});

export const strategyPathOf = ({ kind }: RehearsedWorkload): string =>
  kind === 'Deployment' ? 'spec.strategy' : 'spec.updateStrategy';

type Labels = Readonly<Record<string, string>>;

const MONITORING_PORTS = /metric|prom|health|probe|live|read[iy]|debug|pprof|telemetry|monitor|admin|manage/;
/** Labels that tell an app's Pods apart on purpose, as in `color: green` or `role: primary`. */
const VARIANT_LABELS = /version|revision|track|colou?r|slot|role|component|tier|env/;
const SLEEP_SECONDS = 5;

/** A device that the Pod asks for, such as `nvidia.com/gpu`. Our nodes have a spare one, but few real clusters do. */
export const deviceOf = ({ containers }: WorkloadTemplate): string | undefined =>
  containers
    .flatMap(({ container }) => Object.entries(container.resources?.limits ?? {}))
    .find(([resource, amount]) => resource.includes('/') && Number(amount) !== 0)?.[0];

const fewestReplicas = ({ autoscaler, replicas }: RehearsedWorkload): number =>
  autoscaler?.[0].spec?.minReplicas ?? replicas;

/**
 * Whether the strategy is `Recreate` or has no surge. The author may be keeping two Pods or versions apart on
 * purpose.
 */
export function stopsFirst({ workload }: RehearsedWorkload): boolean {
  const { strategy } = workload.spec as {
    strategy?: { type?: string; rollingUpdate?: { maxSurge?: unknown } };
  };
  return strategy?.type === 'Recreate' || /^0%?$/.test(String(strategy?.rollingUpdate?.maxSurge));
}

/** Whether the Deployment already starts a new Pod next to an old one, and the two compete for nothing. */
const hasRoomForAnother = (subject: RehearsedWorkload): boolean =>
  subject.kind === 'Deployment' &&
  !stopsFirst(subject) &&
  !sharesFolder(subject) &&
  !deviceOf(subject) &&
  !subject.spec.hostNetwork &&
  !subject.containers.some(({ container }) => container.ports?.some(({ hostPort }) => hostPort));

/**
 * Returns a selector for the workload's Pods. Prefers `spec.selector`, which is immutable, because a
 * template's label such as `version: v1.4.2` changes with each release.
 */
function selectorOf({ kind, workload, labels }: RehearsedWorkload): { readonly matchLabels?: Labels } {
  const selector = (workload.spec as { selector?: Labels }).selector;
  return selector && kind !== 'ReplicationController' ? selector : { matchLabels: selector ?? labels };
}

const selectsOthers = (
  { manifest }: RehearsalPlan,
  subject: RehearsedWorkload,
  selector: ReturnType<typeof selectorOf>,
): boolean =>
  templatesOf(manifest.objects).some(
    ({ document, namespace, labels }) =>
      document !== subject.document &&
      namespace === subject.namespace &&
      labelSelector(selector).matches(labels),
  );

export const removeOldPodFirst = (subject: RehearsedWorkload): Remedy => ({
  title: 'Remove an old Pod first',
  cost: "You'll have one Pod fewer during a rollout.",
  edits: [
    set(subject.document, `${strategyPathOf(subject)}.rollingUpdate.maxSurge`, 0),
    set(subject.document, `${strategyPathOf(subject)}.rollingUpdate.maxUnavailable`, 1),
  ],
});

/**
 * Stops a single replica before its replacement starts. It avoids `Recreate`, which server-side apply would
 * refuse because the live Deployment keeps its default `rollingUpdate`.
 */
export const stopOnlyPodFirst = (subject: RehearsedWorkload): Remedy => ({
  ...removeOldPodFirst(subject),
  title: 'Stop the old Pod first',
  cost: 'With one Pod, each rollout has an outage. On the same node, the new Pod can start while the old one is still shutting down.',
  settlesFor: 'outage',
});

export function startNewPodFirst(subject: RehearsedWorkload): Remedy[] {
  if (!hasRoomForAnother(subject)) return [];
  return [
    {
      title: 'Start a new Pod before an old one stops',
      cost: "Two versions of your app will run side by side. Don't do this if they can't, as during some database migrations.",
      edits: [set(subject.document, 'spec.strategy.rollingUpdate.maxUnavailable', 0)],
    },
  ];
}

/**
 * Raises an autoscaler's `minReplicas` to 2. Only offered if it may already run two Pods, which shows that
 * the app supports that.
 */
export function addSecondReplica(subject: RehearsedWorkload): Remedy[] {
  const { autoscaler } = subject;
  if (!autoscaler || (autoscaler[0].spec?.maxReplicas ?? 1) < 2 || !hasRoomForAnother(subject)) return [];
  const edits = [set(autoscaler[1], 'spec.minReplicas', 2)];
  return [{ title: 'Run a second Pod', cost: 'Two Pods then run even when the app is idle.', edits }];
}

export function allowOneDisruption(subject: RehearsedWorkload, budget: number): Remedy[] {
  // Don't loosen a PodDisruptionBudget that may protect a single replica, node-local data or a quorum of two.
  if (subject.nodeData || fewestReplicas(subject) < (subject.kind === 'StatefulSet' ? 3 : 2)) return [];
  return [
    {
      title: 'Let one Pod go at a time',
      cost: "You'll have one Pod fewer during a drain.",
      edits: [set(budget, 'spec.maxUnavailable', 1), set(budget, 'spec.minAvailable')],
    },
  ];
}

export function addBudget(plan: RehearsalPlan, subject: RehearsedWorkload): Remedy[] {
  const {
    name,
    workload: {
      metadata: { namespace },
    },
  } = subject;
  const selector = selectorOf(subject);
  const isNameTaken = plan.manifest.objects.some(
    ({ kind, metadata }) => kind === 'PodDisruptionBudget' && metadata.name === name,
  );
  if (isNameTaken || selectsOthers(plan, subject, selector)) return [];
  return [
    {
      title: 'Add a budget that lets one Pod go at a time',
      cost: 'A drain then waits for each new Pod. Check that these Pods have no budget in another file, because two block every drain.',
      edits: [],
      adds: {
        apiVersion: 'policy/v1',
        kind: 'PodDisruptionBudget',
        metadata: { name, namespace: namespace === plan.setup.namespace ? undefined : namespace },
        spec: { maxUnavailable: 1, selector },
      },
    },
  ];
}

/**
 * Corrects a selector to match the workload's Pods. Only offered for a likely typo, such as `app: biling`.
 * With `version: v2`, a Service may be meant for Pods in another file.
 */
export function selectPods(plan: RehearsalPlan, subject: RehearsedWorkload, place: FieldPlace): Remedy[] {
  const owner = plan.manifest.objects[place.document];
  const withoutDigits = (label: readonly unknown[]): string => label.join('=').replace(/\d/g, '');
  const isTypo = Object.entries(valueAt(plan.manifest.objects, place) ?? {}).every(
    ([key, value]) =>
      subject.labels[key] === value ||
      (!VARIANT_LABELS.test(key) &&
        (owner?.metadata.name === subject.name ||
          Object.entries(subject.labels).some((label) =>
            isLikelyTypo(withoutDigits(label), withoutDigits([key, value])),
          ))),
  );
  const { matchLabels } = selectorOf(subject);
  if (!isTypo || !matchLabels || selectsOthers(plan, subject, { matchLabels })) return [];
  return [
    {
      title: "Select the Pods' labels",
      cost: 'Check that no other Pods were meant.',
      edits: [{ ...place, value: matchLabels }],
    },
  ];
}

/**
 * Points a Service at the Pod's only port. The readiness probe has to use that port too, because a
 * `containerPort` alone doesn't prove that the app listens there.
 */
export function targetProbedPort(
  { containers }: RehearsedWorkload,
  service: Service,
  document: number,
): Remedy[] {
  const [port, ...others] = containers.flatMap(({ container }) => container.ports ?? []);
  // With several ports, a run can't tell which one is meant.
  if (!port || others.length > 0 || service.spec?.ports?.length !== 1) return [];
  const { name = '', containerPort } = port;
  const isProbed = containers.some(({ container: { readinessProbe: probe } }) => {
    const asked = (probe?.httpGet ?? probe?.tcpSocket ?? probe?.grpc)?.port;
    return asked === name || asked === containerPort;
  });
  if (!isProbed || MONITORING_PORTS.test(name)) return [];
  const edits = [set(document, 'spec.ports[0].targetPort', name || containerPort)];
  return [
    {
      title: 'Send requests to the port that the probe uses',
      cost: 'Check that this port is meant for clients.',
      edits,
    },
  ];
}

export function addPreStopSleep({ containers, spec, at }: RehearsedWorkload): Remedy {
  // Add the sleep to every container. Otherwise, a database proxy could stop while the app still needs it.
  const hooks = containers
    .filter(({ isInit, container }) => !isInit && !container.lifecycle?.preStop)
    .map(({ place }) => ({
      ...place,
      path: [...place.path, 'lifecycle', 'preStop'],
      value: { sleep: { seconds: SLEEP_SECONDS } },
    }));
  // The sleep counts toward the grace period, and the app may need all of that.
  const grace = {
    ...at('terminationGracePeriodSeconds'),
    value: (spec.terminationGracePeriodSeconds ?? 30) + SLEEP_SECONDS,
  };
  return {
    title: `Keep answering for ${SLEEP_SECONDS} more seconds`,
    cost: "It needs Kubernetes 1.30 or later. The rollout that adds it still loses requests, because the old Pods don't have it. We tested the rollout after that.",
    edits: [...hooks, grace],
    settlesFor: 'ok',
  };
}

export const extendGracePeriod = ({ at }: RehearsedWorkload, seconds: number): Remedy => ({
  title: 'Allow more time to stop',
  cost: 'Rollouts and drains take longer.',
  edits: [{ ...at('terminationGracePeriodSeconds'), value: seconds }],
});

export function spreadOut(subject: RehearsedWorkload): Remedy[] {
  const { spec, at } = subject;
  // Pods with a shared folder or with Pod affinity are together on purpose.
  if (spec.topologySpreadConstraints || spec.affinity?.podAffinity || sharesFolder(subject)) return [];
  const constraint = {
    maxSkew: 1,
    topologyKey: 'kubernetes.io/hostname',
    // With `DoNotSchedule`, one full node could keep new Pods off all the others.
    whenUnsatisfiable: 'ScheduleAnyway',
    labelSelector: selectorOf(subject),
  };
  return [
    {
      title: 'Spread the Pods over the nodes',
      cost: 'They can still end up together if the other nodes are full.',
      edits: [{ ...at('topologySpreadConstraints'), value: [constraint] }],
    },
  ];
}
