/**
 * Thrown when a volume can't be mounted. The message goes into the kubelet's FailedMount Event. If an API
 * request failed for another reason than a missing object, `cause` is that request's error.
 */
export class MountError extends Error {}
