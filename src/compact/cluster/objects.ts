/** Pods and nodes, as the chapters' files see them. */
import type {
  Container,
  KubeObject,
  Labels,
} from '../objects.ts';

type Spec = NonNullable<KubeObject['spec']>;

export interface Pod extends KubeObject {
  metadata: KubeObject['metadata'] & {
    labels: Labels;
  };
  /** What you want. */
  spec: Spec & { containers: [Container, ...Container[]] };
  /** What was reported. */
  status?: KubeObject['status'] & PodStatus;
}

export interface PodStatus {
  phase?: string;
  /** `kubectl get pods` shows this in place of the phase. */
  reason?: string | undefined;
  podIP?: string | undefined;
  restarts?: number;
}

export interface Node {
  name: string;
  labels: Labels;
  /** How many more Pods fit. */
  room: number;
  /** `kubectl cordon` sets this. */
  unschedulable: boolean;
  /** `kubectl taint` sets these. */
  taints: NonNullable<Spec['taints']>;
}

export const imageOf = (pod: KubeObject): string =>
  pod.spec?.containers?.[0]?.image ?? '';

/** Compares as JSON, in which the order of keys is ignored. */
export const isSame = (a: unknown, b: unknown): boolean =>
  JSON.stringify(a, sortKeys) === JSON.stringify(b, sortKeys);

const sortKeys = (_key: string, value: unknown): unknown =>
  value && typeof value === 'object'
    ? Object.fromEntries(
        Object.entries(value).sort(([a], [b]) =>
          a < b ? -1 : 1,
        ),
      )
    : value;
