/**
 * Tracks which `emit` call produced a trace event. The bundler (src/generator/bundles/emit-calls.ts) adds a call to
 * `from()` inside each `emit` call. Without the bundler, an event's `source` field is empty.
 */

/** The files that call `emit`. The bundler fills in this list. */
const files: readonly string[] = [];

let source: { readonly source: string; readonly call?: number | undefined } = { source: '' };

/**
 * Remembers the source location of the next `emit` call, and returns `argument` unchanged.
 * The bundler rewrites `emit(kind, data)` as `emit(kind, from(file, data))`.
 */
export function from<T>(file: number | string, argument: T, call?: number): T {
  source = { source: files[file as number] ?? String(file), ...(call && { call }) };
  return argument;
}

/**
 * Returns `{ source, call }`. `source` is the file that emits the current event. `call` is an index among
 * that file's `emit` calls for this kind of event, and is omitted if it's 0.
 */
export const emitSource = (): typeof source => source;
