/**
 * Parses the layout of `kubectl describe`: a tree of `Name: value` lines, each with indented lines below it.
 */
import { indentOf } from '@one-pod/simulator/workbench/export/kubectl-yaml.ts';

export class Description {
  readonly name: string;
  /** What follows the colon. */
  readonly value: string;
  readonly #below: string[];
  #parts: Description[] | undefined;

  constructor(line: string, below: string[] = []) {
    const colon = line.includes(':') ? line.indexOf(':') : line.length;
    const value = line.slice(colon + 1).trim();
    this.name = line.slice(0, colon).trim();
    this.value = value === '<none>' ? '' : value;
    this.#below = below;
  }

  get parts(): readonly Description[] {
    if (this.#parts) return this.#parts;
    const indent = indentOf(this.#below[0] ?? '');
    this.#parts = [];
    for (const line of this.#below) {
      const last = this.#parts.at(-1);
      if (last && indentOf(line) > indent) last.#below.push(line);
      else this.#parts.push(new Description(line));
    }
    return this.#parts;
  }

  has(name: string): boolean {
    return this.parts.some((part) => part.name === name);
  }

  /** Returns the child with this name, or an empty Description if there's none. */
  part(name: string): Description {
    return this.parts.find((part) => part.name === name) ?? new Description('');
  }

  text(name: string): string | undefined {
    return this.part(name).value || undefined;
  }

  /** Reads a child as a list with one entry per line. */
  list(name: string): string[] {
    const part = this.part(name);
    return [part.value, ...part.#below.map((line) => line.trim())].filter((entry) => entry !== '');
  }

  /** Reads a child as the cells of a table, including the heading row. */
  table(name: string): string[][] {
    return this.part(name).#below.map((line) => line.trim().split(/\s{2,}/));
  }

  /** Reads a child's lines such as `cpu: 2` into a map. */
  values(name: string): Record<string, string> {
    return Object.fromEntries(this.part(name).parts.map((part) => [part.name, part.value]));
  }

  /** Reads a child's lines such as `app=web` into a map. */
  labels(name: string): Record<string, string> {
    return Object.fromEntries(this.list(name).map((label) => label.split('=')));
  }
}
