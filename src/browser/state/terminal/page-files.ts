/**
 * The terminal's files: examples, files that commands wrote, and the reader's own, which are saved in
 * localStorage.
 */
import { reportWrite } from '../../base/dom/unsaved-edits.ts';

const PREFIX = 'one-pod.file.';

const savedNames = (storage: Storage | undefined, prefix = PREFIX): string[] =>
  Object.keys(storage ?? {})
    .filter((key) => key.startsWith(prefix))
    .map((key) => key.slice(prefix.length));

export const loadTerminalFiles = (storage: Storage | undefined, prefix = PREFIX): Record<string, string> =>
  Object.fromEntries(
    savedNames(storage, prefix).map((name) => [name, storage?.getItem(prefix + name) ?? '']),
  );

export function deleteTerminalFiles(storage: Storage | undefined): void {
  for (const name of savedNames(storage)) storage?.removeItem(PREFIX + name);
}

export class PageFiles {
  /** The files that are only in memory. */
  readonly #texts = new Map<string, string>();
  /** The names of files that a command wrote, so the cluster's simulated workstation already has them. */
  readonly #received = new Set<string>();
  readonly #examples = new Map([['pod.yaml', podManifest]]);
  readonly #storage: Storage | undefined;
  readonly #prefix: string;

  /** @param prefix the prefix of the files' keys in `storage` */
  constructor(storage: Storage | undefined, prefix = PREFIX) {
    this.#prefix = prefix;
    this.#storage = storage;
  }

  get #all(): string[] {
    return [
      ...new Set([
        ...this.#texts.keys(),
        ...savedNames(this.#storage, this.#prefix),
        ...this.#examples.keys(),
      ]),
    ].sort();
  }

  /** The names of all files, except dotfiles in the home folder, such as `~/.kube/config`. */
  get names(): string[] {
    return this.#all.filter((name) => !name.startsWith('~/.'));
  }

  read(name: string): string | undefined {
    return this.#texts.get(name) ?? this.#storage?.getItem(this.#prefix + name) ?? this.#examples.get(name);
  }

  /**
   * Writes a file, and returns whether it was saved to storage. Dotfiles in the home folder never are, so
   * that a broken kubeconfig doesn't outlast a reload.
   */
  write(name: string, text: string): boolean {
    this.#received.delete(name);
    this.#texts.set(name, text);
    if (name.startsWith('~/.')) return false;
    try {
      this.#storage?.setItem(this.#prefix + name, text);
      if (this.#storage) this.#texts.delete(name);
    } catch {
      // Storage is full, so the text stays in memory.
    }
    reportWrite(this.#prefix + name, this.#texts.get(name));
    return !this.#texts.has(name);
  }

  /** Adds a file that's there until the reader writes their own with that name. */
  addExample(name: string, text: string): void {
    this.#examples.set(name, text);
  }

  addFromCommand(name: string, text: string): void {
    this.#received.add(name);
    this.#texts.set(name, text);
  }

  remove(name: string): void {
    for (const each of [this.#texts, this.#received, this.#examples]) each.delete(name);
    this.#storage?.removeItem(this.#prefix + name);
    reportWrite(this.#prefix + name, undefined);
  }

  /** Saves a pasted manifest under a name that's free, and returns the name. */
  add(text: string): string {
    let name = 'manifest.yaml';
    for (let count = 2; (this.read(name) ?? text) !== text; count++) name = `manifest-${count}.yaml`;
    this.write(name, text);
    return name;
  }

  /**
   * Returns the files that a command line may read: those that it names, plus kubeconfigs, certificates and
   * scripts.
   */
  neededBy(line: string): Record<string, string> {
    const words = line.split(/[\s=,:;|&<>()'"]+/).map((word) => word.replace(/^-f(?=.)|^\.\/|\/$/g, ''));
    // A pattern, a variable or a script can lead to any file.
    const readsAll =
      /[*?$`~]|\{.*(,|\.\.).*\}/.test(line.replace(/'[^']*'/g, '')) ||
      words.some((word) =>
        /^(-k.*|(--)?kustomize|\.|ls|find|xargs|source|.*\.sh|(ba)?sh|-[rR]\w*|.*\*\.\w+)$/.test(word),
      ) ||
      /\s\.\/(\s|;|$)/.test(line);
    const isNeeded = ([name, text]: readonly [string, string]): boolean =>
      name.startsWith('~/.')
        ? !this.#received.has(name)
        : readsAll ||
          words.some((word) => word && `${name}/`.startsWith(`${word}/`)) ||
          (!this.#received.has(name) && /^(#!|subject=|key=|(clusters|users|contexts):)/m.test(text));
    return Object.fromEntries(
      this.#all.map((name) => [name, this.read(name) ?? ''] as const).filter(isNeeded),
    );
  }
}

const podManifest = `apiVersion: v1
kind: Pod
metadata:
  name: web
  labels:
    app: web
spec:
  containers:
  - name: web
    image: nginx
`;
