/**
 * Detects conflicting definitions of one object. kubectl applies the second over the first, so a copy in
 * `staging/` would hide a fault in `prod/`.
 */
import { deepEqual } from '@one-pod/simulator/api/object.ts';
import { BadInput } from '../../../explain/manifest/bad-input.ts';
import { builtInType, groupVersionOf } from '../../../explain/manifest/kinds.ts';
import { lineOf } from '../../../explain/manifest/lines.ts';
import type { Manifest } from '../../../explain/manifest/read.ts';
import { isHelmHook } from '../../../explain/manifest/workloads.ts';
import { code } from '../../../explain/words.ts';

export class DifferentCopiesError extends BadInput {
  /** The line of the first copy. `line` is that of the second. */
  readonly firstLine: number;

  constructor(what: string, firstLine: number, line: number) {
    super(
      `There are two different copies of ${what}, and a cluster can only have one. Rehearse each environment by itself, or remove a copy.`,
      undefined,
      line,
    );
    this.firstLine = firstLine;
  }
}

/**
 * Throws DifferentCopiesError if two copies of an object differ. Skips Helm hooks, which exist at different
 * times.
 */
export function checkCopies(manifest: Manifest, defaultNamespace: string): void {
  const seen = new Map<string, { readonly document: number; readonly copy: object }>();
  const lineAt = (document: number): number => lineOf(manifest, { document, path: ['kind'] }) ?? 1;
  for (const [document, object] of manifest.objects.entries()) {
    const { apiVersion, kind, metadata } = object;
    if (!metadata.name || isHelmHook(object)) continue;
    const namespace =
      builtInType(String(kind))?.namespaced === false ? '' : metadata.namespace || defaultNamespace;
    const key = [groupVersionOf(apiVersion)[0], kind, namespace, metadata.name].join('/');
    const [first, copy] = [seen.get(key), { ...object, metadata: { ...metadata, namespace } }];
    if (!first) seen.set(key, { document, copy });
    else if (!deepEqual(first.copy, copy))
      throw new DifferentCopiesError(
        `the ${kind} ${code(metadata.name)}`,
        lineAt(first.document),
        lineAt(document),
      );
  }
}
