/** The response formats that a client can ask for, such as JSON, YAML or a Table. */
import type { KubeList, KubeObject } from '../../api/object.ts';
import type { Micros } from '../../sim/time.ts';

export const mediaTypes = [
  'application/json',
  'application/yaml',
  'application/vnd.kubernetes.protobuf',
  '*/*',
];

/** An alternative response format: a Table (the columns of `kubectl get`), or only the metadata. */
export interface ResponseForm {
  show(body: KubeObject | KubeList, now: Micros): unknown;
}
