/** What's wrong with a Pod, as data. messages.ts reads causes from Kubernetes' messages, and words.ts describes them. */

/** A mistake on any cluster, something that another cluster may have, or a limit of the engine. */
export type Blame = 'mistake' | 'missing' | 'not simulated';

/** Whether to change the cause's `field`, remove that field, create the cause's object, or act outside the manifest. */
export type Remedy = 'change' | 'remove' | 'create' | 'elsewhere';

/** Each kind's blame, remedy and field. A field is the container's, unless it starts with `spec` or `metadata`. */
const kinds = {
  'no object': ['missing', 'create'],
  'no key': ['mistake', 'change'],
  'no host path': ['missing', 'elsewhere', 'spec.volumes'],
  'removed volume': ['mistake', 'change', 'spec.volumes'],
  'attached elsewhere': ['mistake', 'elsewhere', 'spec.volumes'],
  'mount failed': ['mistake', 'change', 'spec.volumes'],
  'no runtime': ['missing', 'remove', 'spec.runtimeClassName'],
  'no address': ['mistake', 'elsewhere'],
  'pull limit': ['mistake', 'change', 'spec.imagePullSecrets'],
  'other platform': ['mistake', 'elsewhere', 'image'],
  'pull denied': ['mistake', 'change', 'image'],
  'untrusted registry': ['mistake', 'elsewhere', 'image'],
  'unreachable registry': ['mistake', 'change', 'image'],
  'no image': ['mistake', 'change', 'image'],
  'never pulled': ['missing', 'remove', 'imagePullPolicy'],
  'invalid image': ['mistake', 'change', 'image'],
  'root image': ['mistake', 'change', 'securityContext.runAsUser'],
  'root user': ['mistake', 'change', 'securityContext.runAsUser'],
  'named user': ['mistake', 'change', 'securityContext.runAsUser'],
  'no program': ['mistake', 'change', 'command'],
  'folder over file': ['mistake', 'change', 'volumeMounts'],
  'memory unit': ['mistake', 'change', 'resources.limits.memory'],
  'unsafe sysctl': ['missing', 'remove', 'spec.securityContext.sysctls'],
  'no profile': ['missing', 'remove', 'securityContext'],
  'no room': ['missing', 'remove', 'spec.nodeName'],
  'hook failed': ['mistake', 'change', 'lifecycle.postStart'],
  'out of memory': ['mistake', 'change', 'resources.limits.memory'],
  'no command': ['mistake', 'change', 'command'],
  'program ended': ['mistake', 'change', 'command'],
  'killed by probe': ['mistake', 'change'],
  'probe refused': ['mistake', 'change'],
  'probe status': ['mistake', 'change'],
  'probe failed': ['mistake', 'change', 'readinessProbe'],
  'readiness gate': ['missing', 'remove', 'spec.readinessGates'],
  'node pressure': ['mistake', 'change', 'resources.requests'],
  'disk limit': ['mistake', 'change', 'resources.limits.ephemeral-storage'],
  'node not ready': ['missing', 'elsewhere'],
  // While the Pod is being deleted.
  'grace period': ['mistake', 'change', 'spec.terminationGracePeriodSeconds'],
  'not stopped': ['missing', 'elsewhere'],
  unconfirmed: ['missing', 'elsewhere'],
  finalizers: ['missing', 'elsewhere', 'metadata.finalizers'],
  // Before the Pod has a node.
  'no fit': ['missing', 'elsewhere'],
  'no fit anywhere': ['mistake', 'change'],
  'scheduling gate': ['missing', 'remove', 'spec.schedulingGates'],
  'other scheduler': ['missing', 'remove', 'spec.schedulerName'],
  'unusable claim': ['missing', 'elsewhere', 'spec.volumes'],
  // Before there's a Pod.
  'invalid document': ['mistake', 'change'],
  'wrong version': ['mistake', 'change'],
  'custom kind': ['missing', 'create'],
  'late definition': ['mistake', 'elsewhere'],
  'webhook denied': ['mistake', 'elsewhere'],
  'webhook failed': ['mistake', 'elsewhere'],
  'not admitted': ['missing', 'create'],
  patch: ['mistake', 'elsewhere'],
  'unknown field': ['mistake', 'remove'],
  unquoted: ['mistake', 'change'],
  quoted: ['mistake', 'change'],
  'wrong type': ['mistake', 'change'],
  'pod security': ['mistake', 'change', 'securityContext'],
  'quota needs': ['mistake', 'change', 'resources'],
  quota: ['mistake', 'change', 'resources'],
  'name taken': ['mistake', 'change', 'metadata.name'],
  forbidden: ['mistake', 'elsewhere'],
  'too large to apply': ['mistake', 'elsewhere'],
  'selector mismatch': ['mistake', 'change'],
  'above limit': ['mistake', 'change'],
  'no volume': ['mistake', 'change'],
  'invalid name': ['mistake', 'change'],
  required: ['mistake', 'change'],
  invalid: ['mistake', 'change'],
  rejected: ['mistake', 'change'],
  'no pod wanted': ['mistake', 'change'],
  'no node matches': ['missing', 'remove', 'spec.nodeSelector'],
  // A request to the Pod's Service.
  'not selected': ['mistake', 'change', 'spec.selector'],
  'no server': ['mistake', 'change'],
  'no port name': ['mistake', 'change', 'spec.ports'],
  'wrong port': ['mistake', 'change', 'spec.ports'],
  'not listening': ['mistake', 'change', 'readinessProbe'],
  'network policy': ['mistake', 'change', 'spec.ingress'],
  // Its `value` and `to` are the sentences of a manifest's mismatch.
  mismatch: ['mistake', 'change'],
  // Only on the book's cluster.
  'no node': ['missing', 'remove', 'spec.nodeName'],
  'own image': ['missing', 'change', 'image'],
  'no values': ['missing', 'change'],
  'no cert-manager': ['missing', 'create'],
  'needs a server': ['missing', 'create'],
  'needs Linux': ['not simulated', 'remove', 'command'],
  'no webhook server': ['not simulated', 'elsewhere'],
  'no driver': ['not simulated', 'change', 'spec.volumes'],
  'no device': ['not simulated', 'remove', 'spec.resourceClaims'],
  'stand-in': ['not simulated', 'elsewhere'],
  'undeclared port': ['mistake', 'change', 'spec.ports'],
  'stand-in user': ['not simulated', 'change', 'securityContext.runAsUser'],
  'stand-in job': ['not simulated', 'create'],
  'engine gap': ['not simulated', 'elsewhere'],
  unexplained: ['not simulated', 'elsewhere'],
} as const satisfies Record<string, readonly [Blame, Remedy, string?]>;

export type CauseKind = keyof typeof kinds;

export interface Evidence {
  /** The kind of the other object that's involved, and its name. */
  readonly object?: string | undefined;
  readonly name?: string | undefined;
  readonly field?: string | undefined;
  /** What's at fault, such as a key, a path or a quantity. */
  readonly value?: string | undefined;
  /** What to write instead, if we can tell. */
  readonly to?: string | undefined;
  readonly isGuess?: boolean;
}

export interface Cause extends Evidence {
  readonly kind: CauseKind;
  readonly blame: Blame;
  readonly remedy: Remedy;
}

export function cause(kind: CauseKind, evidence: Evidence = {}): Cause {
  const [blame, remedy, field] = kinds[kind];
  return { kind, blame, remedy, ...(field && { field }), ...evidence };
}
