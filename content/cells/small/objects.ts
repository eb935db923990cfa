export type Labels = Record<string, string>;

export interface KubeObject {
  kind: string;
  metadata: {
    name: string;
    namespace?: string;
    labels?: Labels;
    /** The store's revision at this object's last write. */
    resourceVersion?: string;
  };
  /** What you want. */
  spec?: {
    containers?: { name: string; image: string }[];
    nodeSelector?: Labels;
    nodeName?: string;
  };
  /** What has become of that. */
  status?: {
    phase?: string;
    allocatable?: { pods?: string };
  };
}
