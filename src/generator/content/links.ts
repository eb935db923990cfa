/** Addresses of the book's pages and of the sources that it cites. */
import { KUBERNETES_VERSION } from '@one-pod/simulator/api/kubernetes-version.ts';

/**
 * Returns the URL path of a page, including the site's base. `path` has no leading slash, and `''` is the
 * title page.
 */
export function page(path: string): string {
  const base = import.meta.env.BASE_URL;
  return `${base.endsWith('/') ? base : `${base}/`}${path}`;
}

/** The base URL of each project's source, pinned to the release that the recordings were made with. */
export const releases = {
  kubernetes: `https://github.com/kubernetes/kubernetes/tree/v${KUBERNETES_VERSION}/`,
  etcd: 'https://github.com/etcd-io/etcd/tree/v3.5.30/',
  containerd: 'https://github.com/containerd/containerd/tree/v2.1.9/',
  runc: 'https://github.com/opencontainers/runc/tree/v1.3.6/',
  'CNI plugins': 'https://github.com/containernetworking/plugins/tree/v1.9.1/',
  // The recordings don't include the following projects, so these are the releases whose source we read.
  'CRI-O': 'https://github.com/cri-o/cri-o/tree/v1.34.0/',
  nginx: 'https://github.com/nginx/nginx/tree/release-1.22.1/',
  CoreDNS: 'https://github.com/coredns/coredns/tree/v1.14.7/',
  'Gateway API': 'https://github.com/kubernetes-sigs/gateway-api/tree/v1.3.0/',
} as const;

export type UpstreamProject = keyof typeof releases;

export const upstreamUrl = (project: UpstreamProject, path: string) => releases[project] + path;
