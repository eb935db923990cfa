/** A program's result in the build's cache. It has two JSON files: one for the output, and one for the trace. */
import { readFileSync } from 'node:fs';
import type { TraceEvent, UntracedWrite } from '#engine';
import type { Output } from '../../runtime/protocol.ts';
import { writeAtomically } from '../build-cache.ts';

export interface Prerendered {
  outputs: Output[];
  /** Every event of the cell's last Cluster. */
  trace: TraceEvent[];
  /** Writes to etcd that have no trace event, such as the cluster's initial objects. */
  untraced: UntracedWrite[];
  /** With `listsModules`, the modules that the run loaded on demand, such as `packages/simulator/src/kubectl/cmd/delete.ts`. */
  modules: string[];
}

type Events = Pick<Prerendered, 'trace' | 'untraced'>;

const traceFileOf = (file: string): string => file.replace(/run\.json$/, 'trace.json');

export function saveRun(file: string, { outputs, modules, ...events }: Prerendered): void {
  // Write the trace first, because a run counts as cached once `file` exists.
  writeAtomically(traceFileOf(file), JSON.stringify(events));
  writeAtomically(file, JSON.stringify({ outputs, modules }));
}

const readJson = <Value>(file: string): Value => JSON.parse(readFileSync(file, 'utf8'));

/** Reads a result. Its trace is read on first use, because it's large, and most cards only show the output. */
export function readSavedRun(file: string): Prerendered {
  let events: Events | undefined;
  const readEvents = (): Events => (events ??= readJson<Events>(traceFileOf(file)));
  return {
    ...readJson<Omit<Prerendered, keyof Events>>(file),
    get trace() {
      return readEvents().trace;
    },
    get untraced() {
      return readEvents().untraced;
    },
  };
}
