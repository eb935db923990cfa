/** The version of Kubernetes that the engine simulates. */
export const MINOR_VERSION = 36;
export const KUBERNETES_RELEASE: string = `1.${MINOR_VERSION}`;
export const KUBERNETES_VERSION: string = `${KUBERNETES_RELEASE}.4`;
