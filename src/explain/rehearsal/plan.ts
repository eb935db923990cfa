/** Reads a manifest for a rehearsal: its workloads, and a cluster that fits them. */
import type { Service } from '../../engine/api/generated/core-v1.ts';
import type { KubeObject } from '../../engine/api/object.ts';
import { nodeOptions } from '../../engine/cluster/initial-objects.ts';
import { BadInput, REPLICAS_MAX } from '../manifest/bad-input.ts';
import { type Fit, fitCluster } from '../manifest/fit.ts';
import { lateLabels } from '../manifest/late-labels.ts';
import type { Mismatch } from '../manifest/mismatch.ts';
import { mismatchesOf } from '../manifest/mismatches.ts';
import { isWorker } from '../manifest/node-labels.ts';
import { type Manifest, readManifest } from '../manifest/read.ts';
import { type Budget, labelText, meantWorkload, selectedBy } from '../manifest/service-mismatches.ts';
import { namespaceOf, type Template, templatesOf, wellFormed } from '../manifest/templates.ts';
import { isHelmHook } from '../manifest/workloads.ts';
import { workloadKey } from '../questions/fleet.ts';
import { code } from '../words.ts';
import { type EventName, type Setup, sigterms } from './report.ts';

export interface Autoscaler extends KubeObject {
  readonly spec?: {
    readonly scaleTargetRef?: { kind?: string; name?: string };
    readonly minReplicas?: number;
  };
  readonly status?: { readonly conditions?: readonly { status: string; message?: string }[] };
}

/** A workload whose Pods are meant to keep running. */
export interface Subject extends Template {
  readonly key: string;
  readonly kind: string;
  readonly name: string;
  /** The Services that select it, or that are meant to. Each has its document's index. */
  readonly services: readonly (readonly [Service, number])[];
  readonly autoscaler: readonly [Autoscaler, number] | undefined;
  /** For the events that depend on a label that the app may add while it runs, a sentence that says so. */
  readonly unknowns: Readonly<Partial<Record<EventName, string | undefined>>>;
}

export interface Plan {
  readonly manifest: Manifest;
  readonly setup: Setup;
  readonly subjects: readonly Subject[];
  readonly fit: Fit;
  readonly mismatches: readonly Mismatch[];
  readonly assumptions: readonly string[];
}

const ZONAL_DISKS = 'ebs.csi.aws.com';

const keepsRunning = ({ workload, spec, containers, replicas }: Template): boolean =>
  !/Job$/.test(workload.kind) &&
  !isHelmHook(workload) &&
  replicas > 0 &&
  ((spec.restartPolicy ?? 'Always') === 'Always' ||
    containers.some(({ container }) => container.ports?.length));

/** Throws BadInput if there's nothing to rehearse. */
export function planOf(text: string, setup: Setup): Plan {
  const manifest = readManifest(text);
  const { objects } = manifest;
  const templates = templatesOf(objects);
  // If an object is there twice, kubectl applies the second one over the first.
  const running = new Map(templates.filter(keepsRunning).map((each) => [workloadKey(each.workload), each]));
  const subjects = [...running.values()].map((each) => subjectOf(each, objects, templates));
  if (subjects.length === 0)
    throw new BadInput(
      "There's nothing to rehearse. Add a valid Deployment, StatefulSet, DaemonSet or Pod that keeps running.",
    );
  const counts = subjects.map(({ kind, replicas, autoscaler }) =>
    kind === 'DaemonSet' ? setup.nodes : Math.max(replicas, autoscaler?.[0].spec?.minReplicas ?? 0),
  );
  if (counts.reduce((sum, each) => sum + each) > REPLICAS_MAX)
    throw new BadInput(
      `That asks for more than ${REPLICAS_MAX} Pods, which is the limit. Try fewer replicas.`,
    );

  const fit = fitCluster(objects, { workers: setup.nodes, zones: 3, provisioner: ZONAL_DISKS });
  // As on a managed cluster, there are only workers. A control-plane node would count as a domain for spreading.
  const needsControlPlane = templates.some(({ spec: { nodeSelector, affinity } }) =>
    /node-role\.kubernetes\.io\/(?:control-plane|master)"(?!,"operator":"DoesNot)/.test(
      JSON.stringify([nodeSelector, affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution]),
    ),
  );
  const nodes = nodeOptions(fit.options.nodes).filter((node) => needsControlPlane || isWorker(node));
  const standIns = {
    ...fit.options.standIns,
    healthy: true,
    replaced: templates.flatMap(({ containers }) =>
      containers.map(({ container }) => `${container.name}=${container.image}`),
    ),
    server: { startSeconds: setup.startSeconds, stopSeconds: sigterms[setup.sigterm].seconds },
  };
  const assumptions = [
    "A stand-in replaces each container's program. It listens on the declared ports and passes its probes. Commands don't run, except for a hook's `sleep`.",
    'A drain empties one node after the other, with no pause. A dead node stays in the cluster.',
    ...fit.assumptions.filter(({ id }) => id !== 'healthy' && id !== 'replaced').map((each) => each.text),
    ...(fit.objects.some(({ provisioner }) => provisioner === ZONAL_DISKS)
      ? ["A new volume for one node is a cloud's disk, which can't leave its zone."]
      : []),
    ...(needsControlPlane ? ["Besides the workers, there's one control-plane node."] : []),
  ];
  const mismatches = mismatchesOf(objects);
  return {
    manifest,
    setup,
    subjects,
    mismatches,
    assumptions,
    fit: { ...fit, options: { nodes, standIns } },
  };
}

function subjectOf(
  template: Template,
  objects: readonly KubeObject[],
  templates: readonly Template[],
): Subject {
  const { workload, namespace } = template;
  const { kind, metadata } = workload;
  const unknownIn = (owner: KubeObject, selector: Record<string, string> = {}): string | undefined => {
    const late = lateLabels(owner, selector, template, objects);
    return late.length > 0 && selectedBy(owner, selector, templates).length === 0
      ? `The ${owner.kind} ${code(owner.metadata.name)} only selects Pods if your app adds ${labelText(late)} while it runs.`
      : undefined;
  };
  const all = wellFormed<Service>(objects, 'Service');
  const unknowns = {
    start: all.map(([each]) => unknownIn(each, each.spec?.selector)).find(Boolean),
    drain: wellFormed<Budget>(objects, 'PodDisruptionBudget')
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
      : meantWorkload(service, selector, templates) === template;
  });
  const autoscaler = wellFormed<Autoscaler>(objects, 'HorizontalPodAutoscaler').find(([each]) => {
    const target = each.spec?.scaleTargetRef;
    return namespaceOf(each) === namespace && target?.kind === kind && target.name === metadata.name;
  });
  return {
    ...template,
    key: workloadKey(workload),
    kind,
    name: String(metadata.name),
    services,
    autoscaler,
    unknowns,
  };
}
