export type Labels = Record<string, string>;

export interface KubeObject {
  apiVersion?: string;
  kind: string;
  metadata: {
    name: string;
    namespace?: string;
    /** Tells a Pod from an earlier one of the same name. */
    uid?: string;
    labels?: Labels;
    annotations?: Labels;
    /** The store's revision at this object's last write. */
    resourceVersion?: string;
  };
  /** What you want. */
  spec?: {
    containers?: Container[];
    /** The Pod only fits nodes with these labels. */
    nodeSelector?: Labels;
    nodeName?: string;
    restartPolicy?: string;
    resources?: Resources;
    securityContext?: SecurityContext;
    /** `kubectl cordon` sets this on a Node. */
    unschedulable?: boolean;
    /** `kubectl taint` sets these on a Node. */
    taints?: Taint[];
    tolerations?: Partial<Toleration>[];
  };
  /** What has become of that. */
  status?: {
    phase?: string;
    reason?: string;
    conditions?: { type: string; status: string }[];
    allocatable?: { pods?: string };
  };
}

export interface Container {
  name: string;
  image: string;
  ports?: { containerPort: number }[];
  resources?: Resources;
  securityContext?: SecurityContext;
}

type Taint = { key: string; value?: string; effect: string };
type Toleration = Taint & {
  operator: string;
  tolerationSeconds: number;
};
/** Amounts are strings, as in `{ cpu: '100m' }`. */
type Resources = { requests?: Labels; limits?: Labels };

interface SecurityContext {
  runAsUser?: number;
  runAsGroup?: number;
  runAsNonRoot?: boolean;
  privileged?: boolean;
  capabilities?: { add?: string[]; drop?: string[] };
  seccompProfile?: { type: string; localhostProfile?: string };
  [other: string]: unknown;
}

/** Whether the object has every one of these labels. */
export function hasLabels(
  { metadata }: KubeObject,
  wanted: Labels = {},
): boolean {
  return Object.entries(wanted).every(
    ([key, value]) => metadata.labels?.[key] === value,
  );
}

/** Whether the Pod's container has exited for good. */
export function hasFinished({ status }: KubeObject): boolean {
  return ['Succeeded', 'Failed'].includes(status?.phase ?? '');
}
