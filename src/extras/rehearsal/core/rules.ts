/**
 * The names of the rehearsal's rules, keyed by a finding's id. Teams put these names in annotations, so they
 * must not change, which tests/released checks. If you split a rule, add the old name to each part's
 * `formerNames`.
 */
import type { Finding } from './report.ts';

type Rule = readonly [name: string, description: string, ...formerNames: string[]];

const NO_NODE = "The scheduler doesn't give a Pod a node.";
const REJECTED = "The API server rejects a workload's Pods.";
const NOT_READY = "A Pod has a node, but doesn't get ready.";

export const rules = {
  budget: ['budget', 'A PodDisruptionBudget blocks a drain.'],
  budgets: ['budgets', 'Several budgets select the same Pods, which blocks a drain.'],
  bare: ['bare', 'No controller would replace a Pod.'],
  strategy: ['strategy', "A rollout's strategy stops every old Pod before a new one is ready."],
  unprotected: ['unprotected', 'No budget keeps a Pod ready during a drain.'],
  together: ['together', "All of a workload's Pods are on one node."],
  stateful: ['stateful', "A StatefulSet's Pod on a dead node isn't replaced."],
  stranded: ['stranded', 'A workload stays down after its node dies.'],
  race: ['race', 'An app stops listening before its Service stops using it.'],
  early: ['early', 'A Pod gets requests before its app listens.'],
  'unready addresses': [
    'unready-addresses',
    "A Service sends requests to Pods that aren't ready.",
    'race',
    'early',
  ],
  liveness: ['liveness', "A probe can kill a container before it's ready."],
  'slow hook': ['slow-hook', 'A preStop hook uses up the grace period.'],
  autoscaler: ['autoscaler', "An autoscaler can't measure its Pods."],
  'host path': ['host-path', 'A drain moves a Pod away from its data.'],
  'empty database': ['empty-database', 'Each new Pod starts with an empty database.', 'no-volume'],
  'attached elsewhere': ['attached-elsewhere', "A new Pod needs a disk that's attached to another node."],
  'spare device': ['spare-device', 'A rollout needs a spare device, such as a GPU.'],
  'one replica': ['one-replica', 'A workload with one replica has an outage whenever its Pod has to go.'],
  'one node': ['one-node', 'With one node, Pods have nowhere else to go.'],
  'too large to apply': ['too-large-to-apply', 'An object is too large for client-side apply.'],
  'not selected': ['not-selected', 'A selector matches no Pod.'],
  'no port name': ['no-port-name', "A Service names a port that its Pods don't have."],
  'undeclared port': ['undeclared-port', "No container declares a Service's port."],
  'wrong port': ['wrong-port', "An Ingress doesn't match its Service."],
  'no object': ['no-object', "A name refers to an object that isn't there."],
  'no key': ['no-key', 'A ConfigMap or a Secret lacks a key that a Pod reads.'],
  quota: ['quota', 'A ResourceQuota has no room for another Pod.'],
  antiAffinity: ['anti-affinity', "A Pod's anti-affinity leaves no node for it."],
  ports: ['ports', "No node has a Pod's host port free."],
  noVolume: ['no-matching-volume', "No volume fits a Pod's claim.", 'no-volume'],
  input: ['input', "The input can't be used."],
  unexplained: ['unexplained', "A Pod doesn't get ready, and we can't say why."],
  // The remaining ids are the kinds of causes that `one-pod why` diagnoses.
  excluded: ['excluded', NO_NODE],
  cordoned: ['cordoned', NO_NODE],
  notReady: ['not-ready', NO_NODE],
  pressure: ['pressure', NO_NODE],
  taint: ['taint', NO_NODE],
  profile: ['profile', NO_NODE],
  labels: ['labels', NO_NODE],
  podCount: ['pod-count', NO_NODE],
  resources: ['resources', NO_NODE],
  disk: ['disk', NO_NODE],
  claimInUse: ['claim-in-use', NO_NODE],
  volumeCount: ['volume-count', NO_NODE],
  volumePlace: ['volume-place', NO_NODE],
  storage: ['storage', NO_NODE],
  spreadLabel: ['spread-label', NO_NODE],
  spread: ['spread', NO_NODE],
  eitherAffinity: ['either-affinity', NO_NODE],
  affinity: ['affinity', NO_NODE],
  avoided: ['avoided', NO_NODE],
  features: ['features', NO_NODE],
  devices: ['devices', NO_NODE],
  claim: ['claim', NO_NODE],
  conflict: ['conflict', NO_NODE],
  other: ['other', NO_NODE],
  gated: ['gated', NO_NODE],
  'other scheduler': ['other-scheduler', NO_NODE],
  'invalid preference': ['invalid-preference', NO_NODE],
  'no fit': ['no-fit', NO_NODE],
  refused: ['refused', NO_NODE],
  fits: ['fits', NO_NODE],
  'fits now': ['fits-now', NO_NODE],
  'new volume': ['new-volume', NO_NODE],
  unseen: ['unseen', NO_NODE],
  'no message': ['no-message', NO_NODE],
  'unusable claim': ['unusable-claim', NO_NODE],
  'not admitted': ['not-admitted', REJECTED],
  'webhook denied': ['webhook-denied', REJECTED],
  'webhook failed': ['webhook-failed', REJECTED],
  'pod security': ['pod-security', REJECTED],
  'quota needs': ['quota-needs', REJECTED],
  'name taken': ['name-taken', REJECTED],
  forbidden: ['forbidden', REJECTED],
  required: ['required', REJECTED],
  'above limit': ['above-limit', REJECTED],
  'no volume': ['unknown-volume', REJECTED, 'no-volume'],
  'invalid name': ['invalid-name', REJECTED],
  invalid: ['invalid', REJECTED],
  rejected: ['rejected', REJECTED],
  'no host path': ['no-host-path', NOT_READY],
  'removed volume': ['removed-volume', NOT_READY],
  'mount failed': ['mount-failed', NOT_READY],
  'no runtime': ['no-runtime', NOT_READY],
  'no address': ['no-address', NOT_READY],
  'pull limit': ['pull-limit', NOT_READY],
  'other platform': ['other-platform', NOT_READY],
  'pull denied': ['pull-denied', NOT_READY],
  'untrusted registry': ['untrusted-registry', NOT_READY],
  'unreachable registry': ['unreachable-registry', NOT_READY],
  'no image': ['no-image', NOT_READY],
  'never pulled': ['never-pulled', NOT_READY],
  'invalid image': ['invalid-image', NOT_READY],
  'root image': ['root-image', NOT_READY],
  'root user': ['root-user', NOT_READY],
  'named user': ['named-user', NOT_READY],
  'no program': ['no-program', NOT_READY],
  'folder over file': ['folder-over-file', NOT_READY],
  'memory unit': ['memory-unit', NOT_READY],
  'unsafe sysctl': ['unsafe-sysctl', NOT_READY],
  'no profile': ['no-profile', NOT_READY],
  'other system': ['other-system', NOT_READY],
  'no room': ['no-room', NOT_READY],
  'hook failed': ['hook-failed', NOT_READY],
  'out of memory': ['out-of-memory', NOT_READY],
  'no command': ['no-command', NOT_READY],
  'program ended': ['program-ended', NOT_READY],
  'killed by probe': ['killed-by-probe', NOT_READY],
  'probe refused': ['probe-refused', NOT_READY],
  'probe status': ['probe-status', NOT_READY],
  'probe failed': ['probe-failed', NOT_READY],
  'readiness gate': ['readiness-gate', NOT_READY],
  'node pressure': ['node-pressure', NOT_READY],
  'disk limit': ['disk-limit', NOT_READY],
  'node not ready': ['node-not-ready', NOT_READY],
  'no node': ['no-node', NOT_READY],
  'silent node': ['silent-node', NOT_READY],
  'unready node': ['unready-node', NOT_READY],
  unreported: ['unreported', NOT_READY],
  'turned away': ['turned-away', NOT_READY],
  'before sandbox': ['before-sandbox', NOT_READY],
  volume: ['volume', NOT_READY],
  sandbox: ['sandbox', NOT_READY],
  network: ['network', NOT_READY],
  'before image': ['before-image', NOT_READY],
  pulling: ['pulling', NOT_READY],
  'not pulled': ['not-pulled', NOT_READY],
  pulled: ['pulled', NOT_READY],
  'not created': ['not-created', NOT_READY],
  created: ['created', NOT_READY],
  'not started': ['not-started', NOT_READY],
  started: ['started', NOT_READY],
  initializing: ['initializing', NOT_READY],
  exited: ['exited', NOT_READY],
  'backing off': ['backing-off', NOT_READY],
  succeeded: ['succeeded', NOT_READY],
  failed: ['failed', NOT_READY],
  'startup probe': ['startup-probe', NOT_READY],
  'readiness probe': ['readiness-probe', NOT_READY],
  unready: ['unready', NOT_READY],
  restarted: ['restarted', NOT_READY],
  ready: ['ready', NOT_READY],
  'no device': ['no-device', NOT_READY],
  'no driver': ['no-driver', NOT_READY],
  'needs a server': ['needs-a-server', NOT_READY],
  'needs Linux': ['needs-linux', NOT_READY],
} as const satisfies Record<string, Rule>;

type Identified = Pick<Finding, 'id'>;

const byId = new Map<string | undefined, Rule>(Object.entries(rules));

/**
 * Looks up a finding's rule. Ignores the id's suffix, a number in backticks that tells findings of one rule
 * apart.
 */
const entryOf = ({ id }: Identified): Rule => byId.get(id.split(' `')[0]) ?? rules.unexplained;

export const ruleOf = (finding: Identified): string => entryOf(finding)[0];
export const descriptionOf = (finding: Identified): string => entryOf(finding)[1];

/**
 * The workload annotation that lists the rules whose findings a team accepts: `one-pod/accept: budget,
 * host-path`.
 */
export const ACCEPT_ANNOTATION = 'one-pod/accept';

export function accepts(annotation: string, finding: Identified): boolean {
  const [name, , ...formerNames] = entryOf(finding);
  return annotation.split(/[\s,]+/).some((each) => each === name || formerNames.includes(each));
}

export const acceptHint = (kind: string, finding: Identified): string =>
  `To accept this, annotate the ${kind} with \`${ACCEPT_ANNOTATION}: ${ruleOf(finding)}\`.`;
