/** Collects the upstream source files that a step cites, in its links, claims and beliefs. */

import { type UpstreamProject, upstreamUrl } from '../links.ts';
import type { SectionLedger } from './claims.ts';

export interface CitedSource {
  readonly href: string;
  /** The path in the upstream repository, without any `staging/src/k8s.io/` prefix. */
  readonly path: string;
  /** The functions that are cited by name. */
  readonly functions: readonly string[];
}

/** Returns the files that a step's MDX and its ledger cite, sorted by path. */
export function findCitedSources(text: string, { claims }: Pick<SectionLedger, 'claims'>): CitedSource[] {
  const source = (project: string | undefined, path: string, functions: readonly string[]) => ({
    href: upstreamUrl((project ?? 'kubernetes') as UpstreamProject, path),
    path,
    functions,
  });
  const linked = [...text.matchAll(/<Upstream(?: project="([^"]+)")? path="([^"]+)"/g)].map(
    ([, project, path = '']) => source(project, path, []),
  );
  const claimed = Object.values(claims)
    .flat()
    .flatMap((each) => ('source' in each ? [source(each.project, each.source, [each.function])] : []));
  const files = new Map<string, CitedSource>();
  for (const { href, path, functions } of [...linked, ...claimed]) {
    const known = files.get(href)?.functions ?? [];
    const shown = path.replace(/^staging\/src\/k8s\.io\//, '');
    files.set(href, { href, path: shown, functions: [...new Set([...known, ...functions])] });
  }
  return [...files.values()].sort((a, b) => (a.path < b.path ? -1 : 1));
}
