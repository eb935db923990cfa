/** The last release of each nginx minor version: 1.7.12, 1.8.1, 1.9.15, … Source: nginx.org/en/CHANGES. */
const lastPatches = [12, 1, 15, 3, 13, 2, 12, 2, 12, 1, 10, 0, 10, 2, 6, 1, 4, 0, 5, 3, 5];

/** The nginx version in the image with this tag. A tag with no version, such as `latest`, gives 1.30.6. */
export function nginxVersion(tag: string): string {
  const [, minor = '30', patch] = /^1\.(\d+)(?:\.(\d+))?/.exec(tag) ?? [];
  return `1.${minor}.${patch ?? (minor === '30' ? 6 : (lastPatches[Number(minor) - 7] ?? 0))}`;
}
