/** Collects the upstream source files that a step cites in its ledger. */

import { upstreamUrl } from '../links.ts';
import type { SectionLedger } from './claims.ts';

export interface CitedSource {
  readonly href: string;
  /** The path in the upstream repository, without any `staging/src/k8s.io/` prefix. */
  readonly path: string;
  /** The functions that are cited by name. */
  readonly functions: readonly string[];
}

/** Returns the files that a step's ledger cites, sorted by path. */
export function findCitedSources(ledger: Pick<SectionLedger, 'upstream' | 'claims'>): CitedSource[] {
  const claimed = Object.values(ledger.claims).flatMap((pieces) => pieces.filter((each) => 'source' in each));
  const files = [...ledger.upstream, ...claimed].map(
    ({ source, project = 'kubernetes' }): CitedSource => ({
      href: upstreamUrl(project, source),
      path: source.replace(/^staging\/src\/k8s\.io\//, ''),
      functions: [...new Set(claimed.filter((each) => each.source === source).map((each) => each.function))],
    }),
  );
  return [...new Map(files.map((file) => [file.href, file])).values()].sort((a, b) =>
    a.path < b.path ? -1 : 1,
  );
}
