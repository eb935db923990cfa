import type { DeepReadonly } from './object.ts';
import type { StorageClass } from './types/storage-v1.ts';

const IS_DEFAULT = ['', 'beta.'].map((beta) => `storageclass.${beta}kubernetes.io/is-default-class`);

/**
 * Whether this is the default StorageClass, for PersistentVolumeClaims that don't name a class.
 * Source: pkg/apis/storage/util `IsDefaultAnnotation`.
 */
export const isDefaultClass = ({ metadata }: DeepReadonly<StorageClass>): boolean =>
  IS_DEFAULT.some((key) => metadata.annotations?.[key] === 'true');
