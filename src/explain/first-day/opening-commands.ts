/** Reads what a puzzle's terminal opens with: the commands that show how far intranet gets, and their answers. */

import type { Pod } from '#engine';
import { endOfSetup, ofKind, PODS, type Run } from '../questions/run.ts';
import { INTRANET } from './faults.ts';

export interface OpeningCommand {
  readonly line: string;
  readonly output: string;
  readonly exitCode: number;
}

/** That's `apply`, and `get pods` if intranet was stored. */
export const readOpeningCommands = (run: Run): OpeningCommand[] =>
  ofKind(run.events.slice(endOfSetup(run)), 'command.finished')
    .slice(0, 2)
    .map(({ data: { line = '', stdout, stderr, exitCode } }) => ({
      line,
      output: stdout + stderr,
      exitCode,
    }));

/** Cuts a run down to what those answers prove: that intranet was refused, was stored, or has got a node. */
export function cutToOpening(run: Run): Run {
  const versions = ofKind(run.events, 'etcd.put').filter(({ data }) => data.key === PODS + INTRANET);
  const last = versions.find(({ data }) => (data.value as Pod).spec.nodeName) ?? versions[0];
  return last ? { ...run, events: run.events.slice(0, run.events.indexOf(last) + 1) } : run;
}
