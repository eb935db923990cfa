/** The commands that the prompt of "Your cluster" takes. */
import { COURSE_NOTES } from './course-notes.ts';
import type { Typed } from './entries.ts';
import { noteOn } from './notes.ts';
import { CommandError, runLine } from './shell.ts';
import type { Terminal } from './terminal.ts';

const HELP = `These work for Pods, Nodes and ReplicaSets:
  kubectl run, get, describe, apply,
    label, scale, set image, patch,
    cordon, uncordon, taint, delete
You can write k for kubectl, or leave it out.
start kubelet node-3 adds a node.
clear folds the log, and keeps the cluster.`;

const ALREADY_RUNNING =
  'The scheduler and the controllers are already running. To add a node, type start kubelet node-3.';

const NO_EDITOR =
  "There's no editor at this prompt. Use kubectl label, " +
  'scale, set image or patch, or change the tab web.yaml.';

function refuseStart(): never {
  throw new CommandError(ALREADY_RUNNING);
}

export const runCourseLine = (typed: Typed, terminal: Terminal): Promise<void> =>
  runLine(typed, {
    shortcuts: [
      [/^help$/, () => HELP],
      [/^clear$/, () => {}],
      [/^start\s+kubelet\s+\S+$/, () => terminal.run(typed)],
      [/^start\b/, refuseStart],
    ],
    async kubectl(line) {
      await terminal.run(typed, `kubectl ${line}`);
      if (typed.failed && typed.printed.join().includes('KUBE_EDITOR')) typed.printed = [NO_EDITOR];
      else typed.note = noteOn(typed, terminal, COURSE_NOTES);
    },
  });
