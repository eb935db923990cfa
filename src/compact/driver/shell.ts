/** The commands that the prompt of "Your cluster" takes. */
import { COURSE_NOTES } from './course-notes.ts';
import { noteOn } from './notes.ts';
import type { Terminal, Typed } from './terminal.ts';

const HELP = `These work for Pods, Nodes and ReplicaSets:
  kubectl run, get, describe, apply,
    label, scale, set image, patch,
    cordon, uncordon, taint, delete
You can write k for kubectl, or leave it out.
start kubelet node-3 adds a node.
clear folds the log, and keeps the cluster.`;

const ALREADY_RUNNING =
  'The scheduler and the controllers are already running. ' + 'To add a node, type start kubelet node-3.';

const NO_EDITOR =
  "There's no editor at this prompt. Use kubectl label, " +
  'scale, set image or patch, or change the tab web.yaml.';

export async function shell(typed: Typed, terminal: Terminal): Promise<void> {
  const { line } = typed;
  const refuse = (words: string): void => {
    typed.printed = [words];
    typed.failed = true;
  };
  if (line === 'clear') return;
  if (line === 'help') return void typed.printed.push(HELP);
  if (/^start\s+kubelet\s+\S+$/.test(line)) return terminal.run(typed);
  if (/^start\b/.test(line)) return refuse(ALREADY_RUNNING);

  const words = line.replace(/^(kubectl|k)(\s+|$)/, '');
  await terminal.run(typed, `kubectl ${words}`);
  const error = typed.failed ? typed.printed.join() : '';
  if (error.includes('KUBE_EDITOR')) refuse(NO_EDITOR);
  else if (words === line && error.includes('unknown command'))
    refuse("There's no such command here. Type help.");
  else typed.note = noteOn(typed, terminal, COURSE_NOTES);
}
