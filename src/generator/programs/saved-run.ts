/** A program's result in the build's cache. The file has two lines of JSON: the output, and the trace. */
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import type { TraceEvent, UntracedWrite } from '#engine';
import type { Output } from '../../runtime/protocol.ts';

export interface Prerendered {
  outputs: Output[];
  /** Every event of the cell's last Cluster. */
  trace: TraceEvent[];
  /** Writes to etcd that have no trace event, such as the cluster's initial objects. */
  untraced: UntracedWrite[];
  /** The engine's modules that the run loaded on demand, such as `src/engine/kubectl/cmd/delete.ts`. */
  modules: string[];
}

type Events = Pick<Prerendered, 'trace' | 'untraced'>;

export function saveRun(file: string, { outputs, modules, ...events }: Prerendered): void {
  mkdirSync(dirname(file), { recursive: true });
  // Two builds may write the same result at once, so write a temporary file and rename it atomically.
  const tempFile = `${file}.${process.pid}`;
  writeFileSync(tempFile, `${JSON.stringify({ outputs, modules })}\n${JSON.stringify(events)}`);
  renameSync(tempFile, file);
}

/** Reads a result. Its trace is parsed on first use, because it's large, and most cards only show the output. */
export function readSavedRun(file: string): Prerendered {
  const bytes = readFileSync(file);
  const lineEnd = bytes.indexOf('\n');
  let events: Events | undefined;
  const parseEvents = (): Events => (events ??= JSON.parse(bytes.toString('utf8', lineEnd)) as Events);
  return {
    ...(JSON.parse(bytes.toString('utf8', 0, lineEnd)) as Omit<Prerendered, keyof Events>),
    get trace() {
      return parseEvents().trace;
    },
    get untraced() {
      return parseEvents().untraced;
    },
  };
}
