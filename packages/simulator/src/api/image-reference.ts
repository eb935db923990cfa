/** Parses and normalizes image names. Source: github.com/distribution/reference. */
import { memoized } from '../sim/memoized.ts';

/** Matches a valid image name: an optional domain, a path, and an optional tag and digest. */
export const imageReference: RegExp =
  /^(?:(?:(?:[a-zA-Z0-9]|[a-zA-Z0-9][a-zA-Z0-9-]*[a-zA-Z0-9])(?:\.(?:[a-zA-Z0-9]|[a-zA-Z0-9][a-zA-Z0-9-]*[a-zA-Z0-9]))*|\[[a-fA-F0-9:]+\])(?::[0-9]+)?\/)?[a-z0-9]+(?:(?:\.|_|__|-+)[a-z0-9]+)*(?:\/[a-z0-9]+(?:(?:\.|_|__|-+)[a-z0-9]+)*)*(?::\w[\w.-]{0,127})?(?:@[A-Za-z][A-Za-z0-9]*(?:[-_+.][A-Za-z][A-Za-z0-9]*)*:[0-9a-fA-F]{32,})?$/;

/** The parts of an image name such as `docker.io/library/nginx:latest`. */
export interface ImageReference {
  readonly registry: string;
  readonly repository: string;
  readonly tag: string;
  /** A hash of the image's content, `sha256:…`. If it's set, `formatReference` uses it in place of `tag`. */
  readonly digest?: string;
}

/** Splits an image name into parts and fills in the defaults, as containerd does. It drops any digest. */
export const parseReference: (name: string) => ImageReference = memoized((name) => {
  const [, host = 'docker.io', repository = '', tag = 'latest'] =
    /^(?:(localhost|[^/]*[.:][^/]*)\/)?([^:@]*)(?::([^@]*))?/.exec(name) ?? [];
  const registry = host === 'index.docker.io' ? 'docker.io' : host;
  return {
    registry,
    repository: registry === 'docker.io' && !repository.includes('/') ? `library/${repository}` : repository,
    tag,
  };
});

export const formatReference = ({ registry, repository, tag, digest }: ImageReference): string =>
  `${registry}/${repository}${digest ? `@${digest}` : `:${tag}`}`;

/** Expands an image name, so that `nginx` becomes `docker.io/library/nginx:latest`. */
export const fullImageName = (name: string): string => formatReference(parseReference(name));
