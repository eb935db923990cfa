/**
 * Finds faults that don't make the simulation fail, because its stand-in apps have no data and start on time,
 * and its cluster has spare capacity.
 */
import { code } from '../../../explain/words.ts';
import type { PlayedEvent } from './events.ts';
import type { RehearsalFault } from './fault.ts';
import { findImpatientProbe } from './probe-faults.ts';
import { deviceOf, field, strategyPathOf } from './remedies.ts';
import { isFatal } from './report.ts';
import { readyPods } from './stage.ts';
import { hasLastingVolume, outsideClaimOf } from './volumes.ts';

/** Matches the images of databases whose data matters. Redis is left out, because it's often just a cache. */
const DURABLE_DATABASES = /(?:^|\/)(?:postgres(?:ql)?|postgis|mysql|mariadb|mongo(?:db)?)(?:[:@]|$)/;

export function findUnnoticedFault(played: PlayedEvent): RehearsalFault | undefined {
  const { event, ending } = played;
  if (event === 'drain') return findHostPathFault(played) ?? findEmptyDatabaseFault(played);
  if (event === 'rollout')
    return !isFatal(ending) && waitsForNewPod(played)
      ? (findHeldDiskFault(played) ?? findHeldDeviceFault(played))
      : undefined;
  return event === 'start' && ending !== 'stuck' ? findImpatientProbe(played) : undefined;
}

function findHostPathFault({
  subject: { nodeData, spec },
  snapshots,
}: PlayedEvent): RehearsalFault | undefined {
  const nodes = new Set(snapshots.flatMap(({ fleet }) => fleet.pods.flatMap(({ node }) => node ?? [])));
  if (!nodeData || nodes.size < 2) return undefined;
  // A Pod that selects nodes by label may never move: all simulated nodes match, but maybe only one real one.
  const picksNodes =
    Object.keys(spec.nodeSelector ?? {}).some((key) => !/kubernetes\.io\/(?:os|arch)$/.test(key)) ||
    spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  return {
    id: 'host path',
    rank: picksNodes ? 'depends' : 'outage',
    title: `A drain moves the Pod away from its data in ${code(nodeData.path)}.`,
    text: `A \`hostPath\` is a folder on one node, so the new Pod starts on another node without the old one's files. That's fine if the Pod recreates them, or if ${picksNodes ? 'only one node has the labels that it asks for' : 'all your nodes mount the same storage there'}.`,
    step: 28,
    places: [nodeData.place],
    remedies: [],
  };
}

function findEmptyDatabaseFault({ subject }: PlayedEvent): RehearsalFault | undefined {
  // Skip containers with a `command`, which often only use the image for a client such as `psql`.
  const database = subject.containers.find(
    ({ container: { image = '', command }, isInit }) => !isInit && !command && DURABLE_DATABASES.test(image),
  );
  if (!database || hasLastingVolume(subject)) return undefined;
  return {
    id: 'empty database',
    rank: 'depends',
    title: 'Each new Pod starts with an empty database.',
    text: `${code(database.container.name)} has no volume that outlasts its Pod, so a rollout or a drain deletes its data. That's fine if you don't need to keep it.`,
    step: 28,
    places: [{ ...database.place, path: [...database.place.path, 'image'] }],
    remedies: [],
  };
}

/** Whether the rollout kept all its old Pods until a new one was ready. */
const waitsForNewPod = ({ snapshots, stage, subject }: PlayedEvent): boolean =>
  snapshots.every(({ fleet }) => readyPods(fleet).length >= stage.desiredReplicas(subject));

/**
 * Warns that a rollout can get stuck on a ReadWriteOnce disk from outside the manifest. Only applies to one
 * replica, because several replicas evidently can share the claim.
 */
function findHeldDiskFault({ stage, subject }: PlayedEvent): RehearsalFault | undefined {
  const { manifest, setup } = stage.plan;
  const claim = outsideClaimOf(subject, manifest.objects);
  const { nodeName, nodeSelector, volumes = [] } = subject.spec;
  const hasOneNode = setup.nodes === 1 || nodeName || nodeSelector?.['kubernetes.io/hostname'];
  if (!claim || hasOneNode || stage.desiredReplicas(subject) > 1) return undefined;
  const volume = volumes.findIndex((each) => each.persistentVolumeClaim?.claimName === claim);
  return {
    id: 'attached elsewhere',
    rank: 'depends',
    title: `A rollout can get stuck if ${code(claim)} is a ReadWriteOnce disk.`,
    text: "The old Pod keeps the disk until the new one is ready, and the new one can't get it on another node. That's fine if several nodes can mount that volume.",
    step: 27,
    places: [field(subject.document, strategyPathOf(subject)), subject.at('volumes', volume)],
    remedies: [],
  };
}

function findHeldDeviceFault({ subject }: PlayedEvent): RehearsalFault | undefined {
  const device = deviceOf(subject);
  if (!device) return undefined;
  return {
    id: 'spare device',
    rank: 'depends',
    title: `A rollout needs a spare ${code(device)}.`,
    text: 'An old Pod keeps its device until a new one is ready. If no node has a free one, the rollout never finishes.',
    step: 27,
    places: [
      field(subject.document, strategyPathOf(subject)),
      ...subject.containers.map(({ place }) => ({
        ...place,
        path: [...place.path, 'resources', 'limits', device],
      })),
    ],
    remedies: [],
  };
}
