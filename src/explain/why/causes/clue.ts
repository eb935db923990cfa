/**
 * A clue is one fact about a stuck Pod, such as a missing Secret. ../messages extracts clues from Kubernetes'
 * messages, and clue-text.ts describes them.
 */

/**
 * What's at fault: a mistake that fails on any cluster, something that this cluster lacks, or a limit of the
 * engine.
 */
export type Blame = 'mistake' | 'missing' | 'not simulated';

/**
 * For each kind of clue, its `Blame` and the manifest field at fault. A field's path is relative to the
 * container, unless it starts with `spec` or `metadata`.
 */
const kinds = {
  'no object': ['missing'],
  'no key': ['mistake'],
  'no host path': ['missing', 'spec.volumes'],
  'removed volume': ['mistake', 'spec.volumes'],
  'attached elsewhere': ['mistake', 'spec.volumes'],
  'mount failed': ['mistake', 'spec.volumes'],
  'no runtime': ['missing', 'spec.runtimeClassName'],
  'no address': ['mistake'],
  'pull limit': ['mistake', 'spec.imagePullSecrets'],
  'other platform': ['mistake', 'image'],
  'pull denied': ['mistake', 'image'],
  'untrusted registry': ['mistake', 'image'],
  'unreachable registry': ['mistake', 'image'],
  'no image': ['mistake', 'image'],
  'never pulled': ['missing', 'imagePullPolicy'],
  'invalid image': ['mistake', 'image'],
  'root image': ['mistake', 'securityContext.runAsUser'],
  'root user': ['mistake', 'securityContext.runAsUser'],
  'named user': ['mistake', 'securityContext.runAsUser'],
  'no program': ['mistake', 'command'],
  'folder over file': ['mistake', 'volumeMounts'],
  'memory unit': ['mistake', 'resources.limits.memory'],
  'unsafe sysctl': ['missing', 'spec.securityContext.sysctls'],
  'no profile': ['missing', 'securityContext'],
  'other system': ['missing', 'spec.os'],
  'no room': ['missing', 'spec.nodeName'],
  'hook failed': ['mistake', 'lifecycle.postStart'],
  'out of memory': ['mistake', 'resources.limits.memory'],
  'no command': ['mistake', 'command'],
  'program ended': ['mistake', 'command'],
  'killed by probe': ['mistake'],
  'probe refused': ['mistake'],
  'probe status': ['mistake'],
  'probe failed': ['mistake', 'readinessProbe'],
  'readiness gate': ['missing', 'spec.readinessGates'],
  'node pressure': ['mistake', 'resources.requests'],
  'disk limit': ['mistake', 'resources.limits.ephemeral-storage'],
  'node not ready': ['missing'],
  'no node': ['missing', 'spec.nodeName'],
  // Clues about a Pod that's being deleted.
  'grace period': ['mistake', 'spec.terminationGracePeriodSeconds'],
  'not stopped': ['missing'],
  unconfirmed: ['missing'],
  finalizers: ['missing', 'metadata.finalizers'],
  // Clues about a Pod that has no node yet.
  'unusable claim': ['missing', 'spec.volumes'],
  // Clues about why no Pod was created.
  'invalid document': ['mistake'],
  'wrong version': ['mistake'],
  'custom kind': ['missing'],
  'late definition': ['mistake'],
  'webhook denied': ['mistake'],
  'webhook failed': ['mistake'],
  'not admitted': ['missing'],
  'rejected object': ['mistake'],
  patch: ['mistake'],
  'unknown field': ['mistake'],
  unquoted: ['mistake'],
  quoted: ['mistake'],
  'wrong type': ['mistake'],
  'pod security': ['mistake', 'securityContext'],
  'quota needs': ['mistake', 'resources'],
  quota: ['mistake', 'resources'],
  'name taken': ['mistake', 'metadata.name'],
  forbidden: ['mistake'],
  'too large to apply': ['mistake'],
  'selector mismatch': ['mistake'],
  'above limit': ['mistake'],
  'no volume': ['mistake'],
  'invalid name': ['mistake'],
  required: ['mistake'],
  invalid: ['mistake'],
  rejected: ['mistake'],
  'no pod wanted': ['mistake'],
  'no node matches': ['missing', 'spec.nodeSelector'],
  // Clues about a failed request to the Pod's Service.
  'not selected': ['mistake', 'spec.selector'],
  'no server': ['mistake'],
  'no port name': ['mistake', 'spec.ports'],
  'wrong port': ['mistake', 'spec.ports'],
  'not listening': ['mistake', 'readinessProbe'],
  'network policy': ['mistake', 'spec.ingress'],
  // Clues that only occur on the simulated cluster.
  'own image': ['missing', 'image'],
  'no values': ['missing'],
  'no cert-manager': ['missing'],
  'needs a server': ['missing'],
  'needs Linux': ['not simulated', 'command'],
  'no webhook server': ['not simulated'],
  'no driver': ['not simulated', 'spec.volumes'],
  'no device': ['not simulated', 'spec.resourceClaims'],
  'stand-in': ['not simulated'],
  'undeclared port': ['mistake', 'spec.ports'],
  'stand-in user': ['not simulated', 'securityContext.runAsUser'],
  'stand-in job': ['not simulated'],
  'engine gap': ['not simulated'],
  unexplained: ['not simulated'],
} as const satisfies Record<string, readonly [Blame, string?]>;

export type ClueKind = keyof typeof kinds;

export interface ClueEvidence {
  /** The kind of the other object that's involved, and its name. */
  readonly object?: string | undefined;
  readonly name?: string | undefined;
  readonly field?: string | undefined;
  /** What's at fault, such as a key, a path or a quantity. */
  readonly value?: string | undefined;
  /** The suggested replacement for `value`, if there is one. */
  readonly to?: string | undefined;
  readonly isGuess?: boolean;
}

export interface Clue extends ClueEvidence {
  readonly kind: ClueKind;
  readonly blame: Blame;
}

export function clue(kind: ClueKind, evidence: ClueEvidence = {}): Clue {
  const [blame, field] = kinds[kind];
  return { kind, blame, ...(field && { field }), ...evidence };
}
