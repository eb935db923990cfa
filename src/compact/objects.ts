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
    /** `kubectl cordon` sets this on a Node. */
    unschedulable?: boolean;
    /** `kubectl taint` sets these on a Node. */
    taints?: Taint[];
    tolerations?: Partial<Taint & { operator: string }>[];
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
}

type Taint = { key: string; value?: string; effect: string };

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
