/** Bundles the checks for less common Pod fields. pods/rare-fields.ts loads this file on demand. */
export * from './annotations.ts';
export * from './pods/affinity.ts';
export * from './pods/container-fields.ts';
export * from './pods/container-ports.ts';
export * from './pods/environment.ts';
export * from './pods/init-containers.ts';
export * from './pods/pod-fields.ts';
export * from './pods/rare-warnings.ts';
export * from './pods/resources.ts';
export * from './pods/security-context.ts';
export * from './storage/mount-options.ts';
export * from './storage/volume-devices.ts';
export * from './storage/volume-sources.ts';
