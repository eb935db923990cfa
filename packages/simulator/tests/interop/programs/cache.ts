/** Which version of Kubernetes the recorders and the interop tests use, and where its source and programs are kept. */
import { homedir } from 'node:os';
import { join } from 'node:path';

const BOOK_VERSION = '1.36.4';

/** Returns the Kubernetes version to use, such as `1.36.4`. `npm run record -- --kubernetes` overrides it. */
export function wantedVersion(): string {
  const version = (process.env['ONE_POD_KUBERNETES'] || BOOK_VERSION).replace(/^v/, '');
  if (!/^1\.\d+\.\d+(-(alpha|beta|rc)\.\d+)?$/.test(version))
    throw new Error(
      `"${version}" isn't a version of Kubernetes. Give all three numbers, as in ${BOOK_VERSION}.`,
    );
  return version;
}

export const cacheFolder = (part: 'bin' | 'source'): string =>
  join(
    process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache'),
    'one-pod-kubernetes',
    wantedVersion(),
    part,
  );
