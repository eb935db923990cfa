/** Reads a manifest for a rehearsal: its workloads, and a cluster that fits them. */
import type { Service } from '@one-pod/simulator/api/generated/core-v1.ts';
import type { KubeObject } from '@one-pod/simulator/api/object.ts';
import { resolveNodeOptions } from '@one-pod/simulator/internal/cluster/initial-objects.ts';
import { resourceTypes } from '@one-pod/simulator/internal/kubectl/resource/resources.ts';
import { type AdaptedManifest, adaptManifest } from '../../../explain/manifest/adapt.ts';
import { BadInput, REPLICAS_MAX } from '../../../explain/manifest/bad-input.ts';
import { type ClusterFit, fitCluster } from '../../../explain/manifest/fit.ts';
import { findLateLabels } from '../../../explain/manifest/late-labels.ts';
import type { Mismatch } from '../../../explain/manifest/mismatch.ts';
import { findMismatches } from '../../../explain/manifest/mismatches.ts';
import { isWorker } from '../../../explain/manifest/node-labels.ts';
import { findUnseparatedParts, readManifest } from '../../../explain/manifest/read.ts';
import {
  type Budget,
  findIntendedWorkload,
  formatLabels,
  selectedBy,
} from '../../../explain/manifest/service-mismatches.ts';
import {
  findWellFormed,
  namespaceOf,
  templatesOf,
  type WorkloadTemplate,
} from '../../../explain/manifest/templates.ts';
import { findUndeclaredPorts, portsByContainer } from '../../../explain/manifest/undeclared-ports.ts';
import { desiredPodCount, isHelmHook } from '../../../explain/manifest/workloads.ts';
import { workloadKey } from '../../../explain/questions/fleet.ts';
import { code, count } from '../../../explain/words.ts';
import { checkCopies } from './copies.ts';
import type { EventName, RehearsalSetup } from './report.ts';
import { describeSkippedWorkloads } from './unchecked.ts';
import { claimsOf } from './unlucky-node.ts';
import { type NodeData, nodeDataOf } from './volumes.ts';

export interface Autoscaler extends KubeObject {
  readonly spec?: {
    readonly scaleTargetRef?: { kind?: string; name?: string };
    readonly minReplicas?: number;
    readonly maxReplicas?: number;
  };
  readonly status?: { readonly conditions?: readonly { status: string; message?: string }[] };
}

/** A workload whose Pods are meant to keep running. */
export interface RehearsedWorkload extends WorkloadTemplate {
  readonly key: string;
  readonly kind: string;
  readonly name: string;
  /** The Services that select the workload, or are meant to, each with its index in the manifest. */
  readonly services: readonly (readonly [Service, number])[];
  /** The keys of the workloads that answer its requests while it's down, as the stable Pods do for a canary. */
  readonly peers: readonly string[];
  readonly nodeData: NodeData | undefined;
  readonly autoscaler: readonly [Autoscaler, number] | undefined;
  /**
   * For each event whose outcome depends on a label that the app may add at run time, a sentence that
   * explains this.
   */
  readonly unknowns: Readonly<Partial<Record<EventName, string | undefined>>>;
}

export interface RehearsalPlan {
  readonly manifest: AdaptedManifest;
  readonly setup: RehearsalSetup;
  /**
   * The workloads to rehearse. groups.ts narrows these down to one group, along with the objects in
   * `applied`.
   */
  readonly subjects: readonly RehearsedWorkload[];
  readonly applied: AdaptedManifest;
  readonly allSubjects: readonly RehearsedWorkload[];
  readonly fit: ClusterFit;
  readonly mismatches: readonly Mismatch[];
  /**
   * Whether to simulate the worst disk placement: one zone, and a scheduler that separates Pods that share a
   * disk.
   */
  readonly isUnlucky: boolean;
  readonly assumptions: readonly string[];
}

const ZONAL_DISKS = 'ebs.csi.aws.com';

const keepsRunning = ({ workload, spec, containers, replicas }: WorkloadTemplate): boolean =>
  !/Job$/.test(workload.kind) &&
  !isHelmHook(workload) &&
  replicas > 0 &&
  ((spec.restartPolicy ?? 'Always') === 'Always' ||
    containers.some(({ container }) => container.ports?.length));

/**
 * Builds the plan for a manifest. Throws BadInput if the text can't be read, has two different copies of an
 * object, or asks for too many Pods.
 */
export function buildPlan(text: string, setup: RehearsalSetup): RehearsalPlan {
  const written = readManifest(text);
  // Require `---` between YAML objects. kubectl only reads consecutive objects without it if they're JSON.
  const line = findUnseparatedParts(written).find((part) => !part.text.startsWith('{'))?.firstLine;
  if (line)
    throw new BadInput(
      `Line ${line} starts another object, so kubectl would lose the one above it. Add a line with \`---\` between them.`,
      undefined,
      line,
    );
  checkCopies(written, setup.namespace || 'default');
  const manifest = inNamespace(adaptManifest(written, { namespace: setup.namespace }), setup.namespace);
  const { objects } = manifest;
  const templates = templatesOf(objects);
  const copyKey = ({ workload, document }: WorkloadTemplate): unknown =>
    isHelmHook(workload) ? document : workloadKey(workload);
  const distinct = [...new Map(templates.map((each) => [copyKey(each), each])).values()];
  const pods = distinct.reduce((sum, each) => sum + countPods(each, objects, setup), 0);
  if (pods > REPLICAS_MAX)
    throw new BadInput(
      `That asks for ${count(pods, 'Pod')} at once, and the limit is ${REPLICAS_MAX}. Lower \`replicas\` or \`parallelism\`, or rehearse fewer workloads.`,
    );
  const subjects = distinct.filter(keepsRunning).map((each) => buildSubject(each, objects, templates));
  const fit = fitFor(objects, setup);
  const standIns = {
    ...fit.options.standIns,
    healthy: true,
    ports: portsByContainer(findUndeclaredPorts(objects, templates)),
    replaced: templates.flatMap(({ containers }) =>
      containers.map(({ container }) => `${container.name}=${container.image}`),
    ),
  };
  const assumptions = [
    "A stand-in replaces each container's program. It listens on its own and its Services' ports, and passes its probes. Commands don't run, except for a hook's `sleep`.",
    'A drain empties one node after the other, with no pause. A dead node stays in the cluster.',
    ...manifest.assumptions.map((each) => each.text),
    ...fit.assumptions.filter(({ id }) => id !== 'healthy' && id !== 'replaced').map((each) => each.text),
    ...(fit.objects.some(({ provisioner }) => provisioner === ZONAL_DISKS)
      ? ["A new volume for one node is a cloud's disk, which can't leave its zone."]
      : []),
    ...(setup.nodes > 1 && subjects.some((each) => claimsOf(each).length > 0)
      ? [
          "A zone can have several nodes. So we also tried the start and the rollout in one zone, with the scheduler's unluckiest pick for each disk.",
        ]
      : []),
    ...describeSkippedWorkloads(distinct.filter((each) => !keepsRunning(each))),
    ...(needsControlPlane(templates) ? ["Besides the workers, there's one control-plane node."] : []),
  ];
  return {
    manifest,
    setup,
    subjects,
    mismatches: findMismatches(objects, manifest.guesses),
    assumptions,
    allSubjects: subjects,
    applied: manifest,
    isUnlucky: false,
    fit: { ...fit, options: { ...fit.options, standIns } },
  };
}

/** How many Pods a workload asks for at a time. */
function countPods(
  template: WorkloadTemplate,
  objects: readonly KubeObject[],
  setup: RehearsalSetup,
): number {
  const { kind, spec } = template.workload;
  if (kind === 'DaemonSet') return setup.nodes;
  const wanted = spec?.jobTemplate
    ? desiredPodCount({ ...spec.jobTemplate, kind: 'Job' })
    : template.replicas;
  return Math.max(0, wanted ?? 1, autoscalerOf(template, objects)?.[0].spec?.minReplicas ?? 0) || 0;
}

const needsControlPlane = (templates: readonly WorkloadTemplate[]): boolean =>
  templates.some(({ spec: { nodeSelector, affinity } }) =>
    /node-role\.kubernetes\.io\/(?:control-plane|master)"(?!,"operator":"DoesNot)/.test(
      JSON.stringify([nodeSelector, affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution]),
    ),
  );

function fitFor(objects: readonly KubeObject[], setup: RehearsalSetup, zones = 3): ClusterFit {
  const fit = fitCluster(objects, { workers: setup.nodes, zones, provisioner: ZONAL_DISKS });
  // Keep only the workers, as on a managed cluster, unless a Pod needs the control plane. That node would
  // count as a domain for topology spreading.
  const keepsAll = needsControlPlane(templatesOf(objects));
  const nodes = resolveNodeOptions(fit.options.nodes).filter((node) => keepsAll || isWorker(node));
  return { ...fit, options: { ...fit.options, nodes } };
}

/** Recomputes the plan's nodes after a change to `applied` or `isUnlucky`. */
export function refitNodes(plan: RehearsalPlan): RehearsalPlan {
  const { applied, setup, isUnlucky, fit } = plan;
  const { nodes = setup.nodes } = fitFor(applied.objects, setup, isUnlucky ? 1 : 3).options;
  return { ...plan, fit: { ...fit, options: { ...fit.options, nodes } } };
}

const autoscalerOf = (
  { workload, namespace }: WorkloadTemplate,
  objects: readonly KubeObject[],
): RehearsedWorkload['autoscaler'] =>
  findWellFormed<Autoscaler>(objects, 'HorizontalPodAutoscaler').find(([each]) => {
    const { kind, name } = each.spec?.scaleTargetRef ?? {};
    return namespaceOf(each) === namespace && kind === workload.kind && name === workload.metadata.name;
  });

/** Gives the objects the namespace that `kubectl apply --namespace` will. The text stays as it is. */
function inNamespace(manifest: AdaptedManifest, namespace: string | undefined): AdaptedManifest {
  if (!namespace) return manifest;
  const objects = manifest.objects.map((object) =>
    object.metadata.namespace ||
    resourceTypes.some(({ kind, namespaced }) => kind === object.kind && !namespaced)
      ? object
      : { ...object, metadata: { ...object.metadata, namespace } },
  );
  return { ...manifest, objects };
}

/**
 * Finds the other workloads that can serve this one's requests. They need the same Services, a port in common
 * (unlike a background worker), and at least as many replicas in total (unlike a canary).
 */
function findPeers(
  template: WorkloadTemplate,
  services: RehearsedWorkload['services'],
  templates: readonly WorkloadTemplate[],
): string[] {
  const portsOf = ({ containers }: WorkloadTemplate): number[] =>
    containers.flatMap(({ container }) => container.ports?.map((port) => port.containerPort) ?? []);
  const ports = portsOf(template);
  const peers = templates.filter(
    (other) =>
      workloadKey(other.workload) !== workloadKey(template.workload) &&
      keepsRunning(other) &&
      (ports.length === 0 || portsOf(other).some((port) => ports.includes(port))) &&
      services.length > 0 &&
      services.every(([service]) => selectedBy(service, service.spec?.selector ?? {}, [other]).length > 0),
  );
  const replicas = peers.reduce((sum, each) => sum + each.replicas, 0);
  return replicas >= template.replicas ? peers.map(({ workload }) => workloadKey(workload)) : [];
}

function buildSubject(
  template: WorkloadTemplate,
  objects: readonly KubeObject[],
  templates: readonly WorkloadTemplate[],
): RehearsedWorkload {
  const { workload } = template;
  const { kind, metadata } = workload;
  const unknownIn = (owner: KubeObject, selector: Record<string, string> = {}): string | undefined => {
    const late = findLateLabels(owner, selector, template, objects);
    return late.length > 0 && selectedBy(owner, selector, templates).length === 0
      ? `The ${owner.kind} ${code(owner.metadata.name)} only selects Pods if your app adds ${formatLabels(late)} while it runs.`
      : undefined;
  };
  const all = findWellFormed<Service>(objects, 'Service');
  const unknowns = {
    start: all.map(([each]) => unknownIn(each, each.spec?.selector)).find(Boolean),
    drain: findWellFormed<Budget>(objects, 'PodDisruptionBudget')
      .map(([each]) => unknownIn(each, each.spec?.selector?.matchLabels))
      .find(Boolean),
  };
  const services = all.filter(([service]) => {
    const { selector = {}, type } = service.spec ?? {};
    if (Object.keys(selector).length === 0 || type === 'ExternalName' || unknownIn(service, selector))
      return false;
    const selected = selectedBy(service, selector, templates);
    return selected.length > 0
      ? selected.includes(template)
      : findIntendedWorkload(service, selector, templates, objects) === template;
  });
  return {
    ...template,
    key: workloadKey(workload),
    kind,
    name: String(metadata.name),
    services,
    peers: findPeers(template, services, templates),
    nodeData: kind === 'DaemonSet' ? undefined : nodeDataOf(template, objects),
    autoscaler: autoscalerOf(template, objects),
    unknowns,
  };
}
