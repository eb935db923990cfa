/**
 * Lists what a cluster export lacks for diagnosing an unscheduled Pod, with the commands that would supply
 * it.
 */
import { objectKey } from '@one-pod/simulator/api/object.ts';
import type { ReadonlyPod } from '@one-pod/simulator/plugin-api/scheduling/readonly-pod.ts';
import { classOfClaim } from '@one-pod/simulator/plugin-api/scheduling/volume-claims.ts';
import { code, formatNamed } from '../words.ts';
import type { AnswerNote } from './answer.ts';
import { claimsOf, waitsForPod } from './claims.ts';
import type { ClusterExport } from './cluster-export.ts';
import type { DryRun } from './dry-run.ts';
import { exportCommand, kubectl, toSafeArgument } from './format.ts';
import { DEFAULT_SCHEDULER, podAffinityTerms, schedulerNameOf } from './pods.ts';

export function findExportGaps(run: DryRun, pod: ReadonlyPod): AnswerNote[] {
  const { cluster } = run;
  if (cluster.sources.get(objectKey(pod)) === 'message')
    return [
      {
        text: "The text doesn't show the whole Pod or the nodes, so it can't say what would help. To find out, export your cluster:",
        command: exportCommand(),
      },
    ];
  if (cluster.lacks('nodes'))
    return [
      {
        text: 'To see what each node is missing and what would help, you need an export with the nodes and their Pods. Run this, or ask an administrator to:',
        command: exportCommand(),
      },
    ];
  return [...objectGaps(cluster, pod), ...volumeGaps(cluster, pod), ...schedulerGaps(run, pod)];
}

function* objectGaps(cluster: ClusterExport, pod: ReadonlyPod): Iterable<AnswerNote> {
  if (cluster.isCutOff)
    yield {
      text: 'The file seems to be cut off, so objects may be missing. Export it again:',
      command: exportCommand(),
    };
  if (cluster.sources.has(objectKey(pod)))
    yield {
      text: "The output of `kubectl describe` isn't enough to check affinity rules, spread constraints or scheduling gates. Add the whole Pod:",
      command: `${kubectl('get pod', pod)} -o yaml > pod.yaml`,
    };
  const others = cluster.list('pods').filter(({ spec }) => spec.nodeName);
  const command = exportCommand('pods', 'pods');
  if ([...cluster.sources.values()].includes('node'))
    yield {
      text: '`kubectl describe node` only shows the CPU and memory of each Pod. To check ports, GPUs and labels, too, add the Pods:',
      command,
    };
  else if (
    !cluster.complete.has('pods') &&
    others.every(({ metadata }) => metadata.namespace === pod.metadata.namespace)
  )
    yield {
      text: "The export doesn't have Pods from other namespaces, so the nodes may be fuller than they look. Add all Pods:",
      command,
    };
  if (
    !cluster.complete.has('nodes') &&
    others.some(
      ({ spec, status }) => status?.phase === 'Running' && !cluster.get('nodes', spec.nodeName ?? ''),
    )
  )
    yield {
      text: "Some Pods run on nodes that aren't in the export. Add all nodes:",
      command: exportCommand('nodes', 'nodes'),
    };
  const terms = [
    ...podAffinityTerms(pod, 'podAffinity'),
    ...[pod, ...others].flatMap((any) => podAffinityTerms(any, 'podAntiAffinity')),
  ];
  if (
    cluster.lacks('namespaces') &&
    terms.some(({ namespaceSelector = {} }) => Object.keys(namespaceSelector).length > 0)
  )
    yield {
      text: 'An affinity rule selects namespaces by their labels. Add the namespaces:',
      command: exportCommand('namespaces', 'namespaces'),
    };
  if (pod.spec.priority === undefined && pod.spec.priorityClassName && cluster.lacks('priorityclasses'))
    yield {
      text: "The Pod's priority may let it evict other Pods. Add the priority classes:",
      command: exportCommand('priorityclasses', 'priorities'),
    };
}

/**
 * Whether the export may have omitted PersistentVolumeClaims, volumes or StorageClasses that the Pod needs.
 */
export const lacksVolumes = (cluster: ClusterExport, pod: ReadonlyPod): boolean =>
  claimsOf(pod, cluster).some(({ claim, storageClass }) => {
    if (!claim) return cluster.lacks('persistentvolumeclaims');
    if (claim.spec?.volumeName || storageClass?.provisioner === 'kubernetes.io/no-provisioner')
      return cluster.lacks('persistentvolumes');
    return classOfClaim(claim) !== '' && cluster.lacks('storageclasses');
  });

function* volumeGaps(cluster: ClusterExport, pod: ReadonlyPod): Iterable<AnswerNote> {
  const claims = claimsOf(pod, cluster);
  if (lacksVolumes(cluster, pod))
    yield {
      text: 'The Pod needs a volume, and claims, volumes or storage classes may be missing from the export. If you left them out, add them:',
      command: exportCommand('pvc,pv,storageclasses,csinodes', 'storage'),
    };
  else if (cluster.lacks('csinodes') && claims.some((claim) => claim.volume?.spec?.csi || waitsForPod(claim)))
    yield {
      text: "The export doesn't say how many volumes each node can attach. Add the limits:",
      command: exportCommand('csinodes', 'csinodes'),
    };
  if (cluster.lacks('csidrivers') && claims.some(waitsForPod))
    yield {
      text: "The export doesn't say whether there's enough storage for a new volume. Add what the storage drivers report:",
      command: exportCommand('csidrivers,csistoragecapacities', 'capacity'),
    };
}

export const hasUnknownScheduler = (run: DryRun, pod: ReadonlyPod): boolean =>
  schedulerNameOf(pod) !== DEFAULT_SCHEDULER && !run.profileOf(pod);

function* schedulerGaps(run: DryRun, pod: ReadonlyPod): Iterable<AnswerNote> {
  const { configuration } = run.cluster;
  const profile = run.profileOf(pod);
  const scheduler = code(schedulerNameOf(pod));
  if (configuration && !profile)
    yield {
      text: `Your configuration has no profile called ${scheduler}, so this answer uses the default rules.`,
    };
  else if (hasUnknownScheduler(run, pod))
    yield {
      text: `This answer uses the default rules, but ${scheduler} may have others. If it has a KubeSchedulerConfiguration, add that file.`,
    };
  if (profile && configuration?.hasExtenders)
    yield { text: 'Your scheduler also asks an extender, which may rule out more nodes.' };
  if (profile && configuration?.unknownPlugins.length)
    yield {
      text: `This answer leaves out ${formatNamed('plugin', configuration.unknownPlugins)}, which could rule out more nodes.`,
    };
  const spread = profile?.pluginConfig.find(({ name }) => name === 'PodTopologySpread')?.args;
  if (spread?.['defaultingType'] === 'List' && run.cluster.lacks('services'))
    yield {
      text: "Your default spread constraints depend on the Pod's Services and its owner. Add them:",
      command: exportCommand('services,replicasets,statefulsets', 'owners'),
    };
  if (pod.spec.resourceClaims?.length)
    yield {
      text: "The Pod also claims devices, which this answer leaves out. See whether they're allocated:",
      command: `kubectl get resourceclaims -n ${toSafeArgument(pod.metadata.namespace)}`,
    };
}
