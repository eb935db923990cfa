import type { KubeObject } from '../object.ts';

/**
 * Parameters that can be changed on an existing volume, such as IOPS. Source: k8s.io/api/storage/v1, 1.36.4.
 */
export interface VolumeAttributesClass extends KubeObject {
  driverName: string;
  parameters?: Record<string, string>;
}
