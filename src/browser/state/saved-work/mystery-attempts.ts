/**
 * Saves a reader's attempts at mysteries (troubleshooting exercises). Each random seed gives a different
 * variant of a mystery, with its own attempt. The cluster is restored by replaying the commands.
 */
import type { CommandResult } from '../../../runtime/protocol.ts';
import type { TypedCommand } from '../../../runtime/replay/typed-commands.ts';
import { browserStorage, readJson, storedItem } from '../../base/dom/browser-storage.ts';

export interface MysteryAttempt {
  /** The commands that the reader has run. Undefined until they press Start. */
  readonly commands?: readonly TypedCommand[];
  /** The text at the terminal's prompt, which hasn't been run yet. */
  readonly line: string;
  /** The node that the reader has logged in to with ssh. */
  readonly login?: CommandResult['login'] | undefined;
  /** How often the reader has started over. Each round has its own files. */
  readonly round: number;
  /** How many hints are open. */
  readonly hints: number;
  /** How the attempt ended. Solving the mystery after giving up changes this to `solved`. */
  readonly ending?: 'solved' | 'gave up';
  /**
   * Whether the commands ran on a cluster with an empty kube-system. A replay needs the same, or names and
   * times differ.
   */
  readonly withoutKubeSystem?: boolean | undefined;
}

interface SavedAttempt extends MysteryAttempt {
  /** The version of the format. Version 1 implies a cluster without the option `kubeSystem`. */
  readonly version: 1 | 2;
  /** When the attempt was saved, in milliseconds since 1970. */
  readonly at: number;
}

const PREFIX = 'one-pod.mystery.';
const FILES = ' files ';
/** How many attempts are stored before the oldest is deleted. localStorage only holds about 5 MB. */
const ATTEMPTS_MAX = 100;

export const newAttempt: MysteryAttempt = { line: '', round: 0, hints: 0 };

/** Loads a saved attempt, or returns a new one. `key` identifies the mystery, such as `gate/forbidden.ts`. */
export const loadAttempt = (key: string, seed: number): MysteryAttempt =>
  read(`${PREFIX}${key}/${seed}`) ?? newAttempt;

/** Adjusts a variant to match the cluster that the attempt's commands ran on (see `withoutKubeSystem`). */
export const variantFor = <Variant extends { readonly kubeSystem?: boolean | undefined }>(
  { withoutKubeSystem }: MysteryAttempt,
  variant: Variant,
): Variant => (withoutKubeSystem ? { ...variant, kubeSystem: false } : variant);

/** Returns the prefix of the localStorage keys for an attempt's terminal files. */
export const filesPrefix = (key: string, seed: number, { round }: MysteryAttempt): string =>
  `${PREFIX}${key}/${seed}${FILES}${round}/`;

/** Lists the variants, as `KEY/SEED`, for which the terminal has saved a file. */
export function variantsWithFiles(): string[] {
  const names = savedNames().filter((name) => name.includes(FILES));
  return [...new Set(names.map((name) => name.slice(PREFIX.length, name.indexOf(FILES))))];
}

/** Like `filesPrefix`, for the current round. `variant` is a mystery's key, a slash and a seed. */
export const currentFilesPrefix = (variant: string): string =>
  `${PREFIX}${variant}${FILES}${read(PREFIX + variant)?.round ?? 0}/`;

/** Saves an attempt, and returns whether that succeeded. */
export function saveAttempt(key: string, seed: number, attempt: MysteryAttempt): boolean {
  const item = storedItem('localStorage', `${PREFIX}${key}/${seed}`);
  if (item.read() === null)
    for (const [old] of newestFirst().slice(ATTEMPTS_MAX - 1))
      remove((each) => each === old || each.startsWith(old + FILES));
  return item.write(JSON.stringify({ ...attempt, version: 2, at: Date.now() } satisfies SavedAttempt));
}

/** Returns the seed of each mystery's latest attempt, by the mystery's key, if it's still in progress. */
export function unfinishedSeeds(): ReadonlyMap<string, number> {
  const seeds = new Map<string, number>();
  for (const [name, { commands, ending }] of newestFirst().reverse()) {
    const slash = name.lastIndexOf('/');
    const key = name.slice(PREFIX.length, slash);
    if (ending) seeds.delete(key);
    else if (commands) seeds.set(key, Number(name.slice(slash + 1)));
  }
  return seeds;
}

export const deleteAttempts = (): void => remove(() => true);

function remove(matches: (name: string) => boolean): void {
  for (const name of savedNames().filter(matches)) browserStorage()?.removeItem(name);
}

const savedNames = (): string[] =>
  Object.keys(browserStorage() ?? {}).filter((name) => name.startsWith(PREFIX));

const newestFirst = (): (readonly [name: string, attempt: SavedAttempt])[] =>
  savedNames()
    .filter((name) => !name.includes(FILES))
    .flatMap((name) => {
      const attempt = read(name);
      return attempt ? [[name, attempt] as const] : [];
    })
    .sort(([, a], [, b]) => b.at - a.at);

function read(name: string): SavedAttempt | undefined {
  const saved = readJson<SavedAttempt>(storedItem('localStorage', name));
  if (saved?.version === 1) return { ...saved, withoutKubeSystem: Boolean(saved.commands?.length) };
  return saved?.version === 2 ? saved : undefined;
}
