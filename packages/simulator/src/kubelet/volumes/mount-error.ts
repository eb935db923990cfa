/** Thrown when a volume can't be mounted. The message goes into the kubelet's FailedMount Event. */
export class MountError extends Error {}
