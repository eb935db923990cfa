/** Traces a line of Kustomize's output back to the base or the patch that has it. */
import { BadInput } from '../../../../explain/manifest/bad-input.ts';
import { lineOf, valueAt } from '../../../../explain/manifest/lines.ts';
import { type FieldPath, type Manifest, readManifest } from '../../../../explain/manifest/read.ts';
import type { FileLine } from './disk.ts';

/**
 * Returns a function that finds the source of an output line. It finds nothing for a value that the
 * kustomization itself sets, such as a count in its `replicas`.
 */
export function createSourceLocator(
  output: string,
  files: ReadonlyMap<string, string>,
): (line: number) => FileLine | undefined {
  const built = tryReadManifest(output);
  const written = [...files].reverse().flatMap(([file, text]) => {
    const manifest = tryReadManifest(text);
    return (
      manifest?.objects.map((object, document) => ({
        file,
        manifest,
        object,
        document,
        name: String(object.metadata.name),
      })) ?? []
    );
  });
  return (line) => {
    const document = built?.origins.findLastIndex(({ part }) => part.firstLine <= line) ?? 0;
    const object = built?.objects[document];
    if (!built || !object) return undefined;
    const path = pathsIn(object).findLast((each) => lineOf(built, { document, path: each }) === line) ?? [];
    const value = valueAt(built.objects, { document, path });
    // A name may have gained a prefix or a suffix. `prod-shop-db` comes from `shop-db`, even if there's also a `shop`.
    const namesakes = written.filter(
      (each) => each.object.kind === object.kind && String(object.metadata.name).includes(each.name),
    );
    const longest = Math.max(...namesakes.map(({ name }) => name.length));
    const source = namesakes.find((each) => {
      const sourceValue = valueAt(each.manifest.objects, { document: each.document, path });
      return (
        each.name.length === longest &&
        (typeof value === 'object' ? sourceValue !== undefined : sourceValue === value)
      );
    });
    return (
      source && { file: source.file, line: lineOf(source.manifest, { document: source.document, path }) ?? 1 }
    );
  };
}

function pathsIn(value: unknown, path: FieldPath = []): FieldPath[] {
  const fields = Array.isArray(value)
    ? [...value.entries()]
    : typeof value === 'object'
      ? Object.entries(value ?? {})
      : [];
  return [path, ...fields.flatMap(([key, inner]) => pathsIn(inner, [...path, key]))];
}

/** Parses a manifest, or returns undefined if the text isn't one, such as a generator's `nginx.conf`. */
function tryReadManifest(text: string): Manifest | undefined {
  try {
    return readManifest(text);
  } catch (error) {
    if (error instanceof BadInput) return undefined;
    throw error;
  }
}
