/**
 * The URLs that the build reads from environment variables. Both are optional.
 * - `ONE_POD_SITE`: where the book will be hosted, such as `https://example.org/one-pod/`. Enables canonical
 * links, the sitemap, and link preview images.
 * - `ONE_POD_REPOSITORY`: the project on GitHub, such as `https://github.com/someone/one-pod`. Enables the
 * links "Edit this page" and "Report a mistake".
 */
export interface ProjectUrls {
  readonly site?: string | undefined;
  readonly repository?: string | undefined;
}

/** Reads both URLs, and gives each a trailing slash. Throws if one isn't an `http:` or `https:` URL. */
export function readProjectUrls(environment: Readonly<Record<string, string | undefined>>): ProjectUrls {
  return {
    site: parseUrl('ONE_POD_SITE', environment['ONE_POD_SITE']),
    repository: parseUrl('ONE_POD_REPOSITORY', environment['ONE_POD_REPOSITORY']),
  };
}

function parseUrl(variable: string, value = ''): string | undefined {
  if (value === '') return undefined;
  if (!/^https?:\/\/[^/?#]+[^?#]*$/.test(value))
    throw new Error(`${variable} is '${value}'; write a whole address, such as https://example.org/one-pod/`);
  return value.replace(/\/*$/, '/');
}

export const projectUrls = readProjectUrls(process.env);
