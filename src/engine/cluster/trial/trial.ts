/** Tries admission rules on a file of objects. This is the code behind `cluster.applyPolicies` and `cluster.sendEach`. */
import type { Transport } from '../../api/client/client.ts';
import type { CronJob } from '../../api/generated/batch-v1.ts';
import type { LabelSelector } from '../../api/generated/core-v1.ts';
import { deepCopy } from '../../api/object.ts';
import { labelSelector } from '../../api/selectors.ts';
import { POLICY_GROUP } from '../../apiserver/admission/links.ts';
import type { PolicyBinding, PolicySpec } from '../../apiserver/admission/policies/policy.ts';
import type { ClusterParts } from '../parts.ts';
import { FileError, readFile } from '../program-files.ts';
import { FirstPods } from './first-pods.ts';
import { installPolicies, isPolicy } from './install-policies.ts';
import { type Manifest, manifestsIn } from './manifest-file.ts';
import { Sender } from './sender.ts';

/** Either kind of file can have both policies and other objects. `wanted` says what it must have. */
export async function tryFile(
  parts: ClusterParts,
  transport: Transport,
  file: string,
  wanted: 'policies' | 'objects',
): Promise<string> {
  const manifests = manifestsIn(file, readFile(file));
  if (wanted === 'policies' && !manifests.some(isPolicy))
    throw new FileError(
      file,
      1,
      `${file} has no ValidatingAdmissionPolicy or MutatingAdmissionPolicy. Paste one here.`,
    );
  if (manifests.length === 0) throw new FileError(file, 1, `${file} has no objects. Paste a manifest here.`);
  const sender = new Sender(parts, transport);
  const objects = await installPolicies(sender, manifests);
  await assumeNamespaceLabels(sender, objects);
  await sendEach(sender, objects);
  return sender.output.join('\n');
}

async function sendEach(sender: Sender, manifests: readonly Manifest[]): Promise<void> {
  const { sim, trace } = sender.parts;
  const pods = new FirstPods(sim);
  const unsubscribe = trace.subscribe((event) => pods.see(event));
  // Starting the Pods would take several times as long as admitting them, so the scheduler waits.
  const outages = sim.outages.names;
  sim.outages.set([...outages, 'kube-scheduler']);
  try {
    for (const manifest of manifests) {
      // The Pods of a workload's first version must be sent before its update is.
      await pods.wait(manifest.object);
      const refusal = await sender.send(manifest, 'trial');
      if (refusal) sender.output.push(`Error from server: ${refusal}`);
      else {
        pods.expect(manifest.object);
        await startIfCronJob(sender, manifest);
      }
    }
    await pods.wait();
  } finally {
    sim.outages.set(outages);
    unsubscribe();
  }
}

/** A CronJob may not be due for days. This creates its Job now, like `kubectl create job --from`. */
async function startIfCronJob(sender: Sender, manifest: Manifest): Promise<void> {
  const { apiVersion, kind } = manifest.object;
  const { name = '', namespace } = manifest.object.metadata;
  const stored =
    apiVersion === 'batch/v1' &&
    kind === 'CronJob' &&
    sender.parts.server.lookup<CronJob>('batch', 'cronjobs', namespace || 'default', name);
  if (!stored) return;
  const { uid = '', generation } = stored.metadata;
  const { metadata, spec } = deepCopy<CronJob>(stored).spec?.jobTemplate ?? {};
  const ownerReferences = [{ apiVersion, kind, name, uid, controller: true }];
  const job = {
    apiVersion,
    kind: 'Job',
    metadata: {
      ...metadata,
      name: `${name}-${generation}`,
      namespace: namespace || 'default',
      ownerReferences,
    },
    spec,
  };
  await sender.assume(
    manifest,
    job,
    `We started the CronJob ${name} early, to see what happens to its Pods.`,
  );
}

/** A published binding often selects namespaces by a label. If none has it, the policy would match nothing. */
async function assumeNamespaceLabels(sender: Sender, manifests: readonly Manifest[]): Promise<void> {
  const { server } = sender.parts;
  const [first] = manifests;
  // A file that brings its own namespaces has chosen their labels.
  if (!first || manifests.some(({ object }) => object.kind === 'Namespace')) return;
  const selecting = ['validating', 'mutating']
    .flatMap((phase) => [`${phase}admissionpolicies`, `${phase}admissionpolicybindings`])
    .flatMap((plural) => server.list<PolicyBinding & { spec: PolicySpec }>(POLICY_GROUP, plural));
  const name = first.object.metadata.namespace || 'default';
  const assumed: Record<string, string> = {};
  for (const { metadata, spec } of selecting) {
    const selector = (spec.matchResources ?? spec.matchConstraints)?.namespaceSelector ?? {};
    const selects = labelSelector(selector);
    if (server.list('', 'namespaces').some((each) => selects.matches(each.metadata.labels ?? {}))) continue;
    const labels = labelsFor(selector);
    if (
      labels.length === 0 ||
      labels.some(([key]) => key in assumed || key === 'kubernetes.io/metadata.name')
    )
      continue;
    Object.assign(assumed, Object.fromEntries(labels));
    const words = `${metadata.name} only applies to namespaces with ${labels.map((label) => label.join('=')).join(', ')}, so we assumed that ${name} is one.`;
    await sender.assume(
      first,
      { apiVersion: 'v1', kind: 'Namespace', metadata: { name, labels: { ...assumed } } },
      words,
    );
  }
}

const labelsFor = ({ matchLabels = {}, matchExpressions = [] }: LabelSelector): [string, string][] => [
  ...Object.entries(matchLabels),
  ...matchExpressions
    .filter(({ operator }) => operator === 'In' || operator === 'Exists')
    .map(({ key, values }): [string, string] => [key, values?.[0] ?? 'true']),
];
