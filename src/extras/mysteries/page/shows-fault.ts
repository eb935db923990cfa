/**
 * Decides whether a step's close-up shows a fault. A healthy picture would contradict a mystery's
 * explanation.
 */
import type { Facts as Authentication } from '../../../browser/pictures/close-ups/steps/authentication/facts.ts';
import type { Facts as Authorization } from '../../../browser/pictures/close-ups/steps/authorization/facts.ts';
import type { Facts as CniAdd } from '../../../browser/pictures/close-ups/steps/cni-add/facts.ts';
import type { Facts as ComingBack } from '../../../browser/pictures/close-ups/steps/coming-back/facts.ts';
import type { Facts as CreateContainer } from '../../../browser/pictures/close-ups/steps/create-container/facts.ts';
import type { Facts as Deleting } from '../../../browser/pictures/close-ups/steps/deleting/facts.ts';
import type { Facts as Etcd } from '../../../browser/pictures/close-ups/steps/etcd-and-raft/facts.ts';
import type { Facts as Filter } from '../../../browser/pictures/close-ups/steps/filter/facts.ts';
import type { Facts as FirstRequest } from '../../../browser/pictures/close-ups/steps/first-request/facts.ts';
import type { Facts as ImagePull } from '../../../browser/pictures/close-ups/steps/image-pull/facts.ts';
import type { Facts as Kubeconfig } from '../../../browser/pictures/close-ups/steps/kubeconfig/facts.ts';
import type { Facts as Logs } from '../../../browser/pictures/close-ups/steps/logs-and-exec/facts.ts';
import type { Facts as Mutating } from '../../../browser/pictures/close-ups/steps/mutating-admission/facts.ts';
import type { Facts as NodeDies } from '../../../browser/pictures/close-ups/steps/node-dies/facts.ts';
import type { Facts as Pleg } from '../../../browser/pictures/close-ups/steps/pleg/facts.ts';
import type { Facts as Rollout } from '../../../browser/pictures/close-ups/steps/rollout/facts.ts';
import type { Facts as Runc } from '../../../browser/pictures/close-ups/steps/runc/facts.ts';
import type { Facts as StatusPatch } from '../../../browser/pictures/close-ups/steps/status-patch/facts.ts';
import type { Facts as SyncPod } from '../../../browser/pictures/close-ups/steps/sync-pod/facts.ts';
import type { Facts as Tls } from '../../../browser/pictures/close-ups/steps/tcp-and-tls/facts.ts';
import type { Facts as Validating } from '../../../browser/pictures/close-ups/steps/validating-admission/facts.ts';

interface Subject {
  /** Whether the close-up's subject is a Pod that was rejected, isn't ready, or is being deleted. */
  readonly hasFailed: boolean;
  /** The start of the Pod's name, from the `pod` field of the mystery's cause. */
  readonly named: string | undefined;
}

/** These admission plugins change every Pod. */
const routineMutators = ['ServiceAccount', 'Priority', 'DefaultTolerationSeconds'];

const rules: Readonly<Record<string, (facts: never, subject: Subject) => boolean>> = {
  kubeconfig: ({ hasFailed }: Kubeconfig) => hasFailed,
  'tcp-and-tls': ({ failed }: Tls) => failed !== undefined,
  authentication: ({ user }: Authentication) => !user,
  authorization: ({ asked }: Authorization) => !asked.isAllowed,
  'mutating-admission': ({ mutators = [] }: Partial<Mutating>) =>
    mutators.some(({ name, outcome }) =>
      outcome === 'changed'
        ? !routineMutators.includes(name)
        : outcome === 'rejected' || outcome === 'failed',
    ),
  'validating-admission': ({ rejection }: Validating) => rejection !== undefined,
  'etcd-and-raft': ({ storedAt }: Etcd) => storedAt === undefined,
  filter: ({ lanes }: Filter) => lanes.every(({ result }) => result !== 'passes'),
  'sync-pod': ({ containers, unusedClaim }: SyncPod) =>
    unusedClaim !== undefined || containers.some(({ state }) => state === 'missing' || state === 'failed'),
  'cni-add': ({ failure, packet }: CniAdd) =>
    failure !== undefined || (packet !== undefined && packet.outcome !== 'answered'),
  'image-pull': ({ error }: ImagePull) => error !== undefined,
  'create-container': ({ configError, command, args }: CreateContainer, { hasFailed }) =>
    configError !== undefined || (hasFailed && command.length + args.length > 0),
  runc: ({ failure, exitCode }: Runc) => failure !== undefined || Boolean(exitCode),
  pleg: ({ lives: [first] }: Pleg) =>
    first?.exit !== undefined && (first.exit.failedProbe !== undefined || first.exit.storedAt === undefined),
  'status-patch': ({ readyAt, hasProbe }: StatusPatch) => readyAt === undefined || !hasProbe,
  'first-request': ({ unknownName, requests }: FirstRequest) =>
    unknownName !== undefined || requests.some(({ isAnswered }) => !isAnswered),
  deleting: ({ goneAt }: Deleting) => goneAt === undefined,
  'coming-back': ({ subject, items }: ComingBack, { named = '' }) =>
    subject.name.startsWith(named) &&
    items.some(({ change }) => change === 'terminating' || change === 'gone'),
  rollout: ({ lost }: Rollout) => Object.values(lost).some((count) => count > 0),
  'node-dies': ({ snapshots }: NodeDies) => snapshots.at(-1)?.nodes[0].failure !== undefined,
  'logs-and-exec': ({ trips }: Logs) => trips.some(({ failure }) => failure !== undefined),
};

/** Whether a step's close-up would show a fault. `facts` is the result of that close-up's `read`. */
export const showsFault = (step: string, facts: unknown, subject: Subject): boolean =>
  rules[step]?.(facts as never, subject) ?? subject.hasFailed;
