/**
 * Reads the recordings' claims.json, which lists common beliefs about `kubectl run`, each with a verdict and
 * evidence from a real cluster.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type UpstreamProject, upstreamUrl } from '../links.ts';

export interface RecordedClaim {
  readonly id: string;
  readonly claim: string;
  readonly verdict: 'true' | 'false' | 'partly' | 'not shown here';
  /** What really happens, according to the recordings. */
  readonly really: string;
  readonly evidence: readonly RecordedEvidence[];
}

/** A part of a recording (event IDs, or a path inside the file), or a function in the upstream source. */
export type RecordedEvidence =
  | { readonly file: string; readonly id?: string | readonly string[]; readonly at?: string }
  | { readonly source: string; readonly function: string };

/** A fact that the usual explanations of `kubectl run` leave out. */
export interface RecordedFact {
  readonly id: string;
  readonly step: number;
  readonly fact: string;
  readonly evidence: readonly RecordedEvidence[];
}

const file = 'packages/simulator/tests/golden/recordings/story/claims.json';
/** Corrected texts for facts that claims.json gets wrong, by ID. Recordings are never edited. */
const corrections: Readonly<Record<string, string>> = {
  m09: 'Opportunistic batching, on by default since 1.35: the scheduler asks whether the Pod can reuse the result of the last one. It can affect which of two equal nodes wins. The default constraints of PodTopologySpread make this Pod unsignable.',
};
let ledger:
  | { readonly claims: readonly RecordedClaim[]; readonly leftOut: readonly RecordedFact[] }
  | undefined;

export function recordedLedger() {
  ledger ??= JSON.parse(readFileSync(join(process.cwd(), file), 'utf8')) as NonNullable<typeof ledger>;
  return ledger;
}

/** Returns the claim with this ID, such as `c20`. Throws if there's none. */
export const claimOf = (id: string): RecordedClaim => entryOf('claim', recordedLedger().claims, id);

/** Returns the fact with this ID, such as `m01`, with any correction applied. Throws if there's none. */
export function factOf(id: string): RecordedFact {
  const fact = entryOf('fact', recordedLedger().leftOut, id);
  return { ...fact, fact: corrections[id] ?? fact.fact };
}

function entryOf<Entry extends { readonly id: string }>(
  what: string,
  entries: readonly Entry[],
  id: string,
): Entry {
  const entry = entries.find((each) => each.id === id);
  if (!entry)
    throw new Error(`${file} has no ${what} '${id}'; it has: ${entries.map((each) => each.id).join(', ')}`);
  return entry;
}

/** Maps each cited Go module to its project, and to its folder in that project's repository. */
const modules: readonly [prefix: string, project: UpstreamProject, folder: string][] = [
  ['k8s.io/kubernetes@', 'kubernetes', ''],
  ['go.etcd.io/etcd/server/v3@', 'etcd', 'server/'],
  ['github.com/containerd/containerd@', 'containerd', ''],
  ['github.com/opencontainers/runc@', 'runc', ''],
];

/** Resolves `module@version/path` to a URL and a path for display. Throws if the module is unknown. */
export function resolveUpstreamSource(source: string): { readonly href: string; readonly path: string } {
  const path = source.slice(source.indexOf('/', source.indexOf('@')) + 1);
  const known = modules.find(([prefix]) => source.startsWith(prefix));
  if (known) return { href: upstreamUrl(known[1], known[2] + path), path: known[2] + path };
  const staged = /^k8s\.io\/([\w-]+)@/.exec(source)?.[1];
  if (!staged) throw new Error(`no repository is known for the module of ${source}`);
  return {
    href: upstreamUrl('kubernetes', `staging/src/k8s.io/${staged}/${path}`),
    path: `${staged}/${path}`,
  };
}

/** Formats a location in a recording, such as `nginx.json, e0016 to e0027`. */
export function formatRecordingLocation({
  file,
  id,
  at,
}: Exclude<RecordedEvidence, { source: string }>): string {
  if (at !== undefined) return `${file}, ${at}`;
  const ids = typeof id === 'string' ? [id] : (id ?? []);
  const isConsecutive =
    ids.length > 2 && ids.every((each, index) => eventNumber(each) === eventNumber(ids[0]) + index);
  return [file, isConsecutive ? `${ids[0]} to ${ids.at(-1)}` : ids.join(', ')].filter(Boolean).join(', ');
}

const eventNumber = (id = ''): number => Number(id.slice(1));
