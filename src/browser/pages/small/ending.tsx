/**
 * The screen after the last challenge: a summary of what the reader built, buttons to share and download it,
 * and more ideas.
 */
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { TextWithCode } from '../../base/code/text-with-code.tsx';
import type { Cell } from '../../widgets/cell/cell.ts';
import { CopyLink } from '../../widgets/cell/copy-link.tsx';

const ideas = [
  {
    title: 'Reserve a node.',
    task: 'In `schedule.ts`, skip a node that has `spec.taints`, unless the Pod’s `spec.tolerations` has their keys.',
    command: 'kubectl taint node node-2 gpu=yes:NoSchedule',
  },
  {
    title: 'Run a Pod on every node.',
    task: 'In `custom.ts`, start a second `loop` with `/nodes` as `own`. If a node lacks its Pod, create one with `spec.nodeName` set.',
    command: 'start kubelet node-3',
  },
  {
    title: 'Collect the garbage.',
    task: 'In `reconcile.ts`, give each new Pod a label with its set’s name. In `custom.ts`, also watch `/replicasets`, and delete a Pod whose set is gone.',
    command: 'kubectl delete rs web',
  },
];

interface Props {
  readonly cell: Cell;
  onDownload(): void;
}

export function Ending({ cell, onDownload }: Props): VNode {
  const [copies, setCopies] = useState(0);
  return (
    <section class="scroller course-ending" tabIndex={0} aria-label="What you’ve built">
      <h3>You’ve built a small Kubernetes</h3>
      <p>
        It stores Pods, finds nodes for them, and replaces missing ones. You’ve also taught it to close a
        node, to recover from losing one, and to roll out an image. Its parts still never call each other:
        they watch the API server, and write what’s missing.
      </p>
      <div>
        <button type="button" class="plain-button" onClick={() => setCopies(copies + 1)}>
          Copy link
        </button>
        <button type="button" class="plain-button" onClick={onDownload}>
          Download
        </button>
        <a href="../your-machine/">Run a real nginx on it&nbsp;→</a>
      </div>
      {copies > 0 && <CopyLink key={copies} cell={cell} />}
      <h3>Three more ideas for this page</h3>
      <ul role="list">
        {ideas.map(({ title, task, command }) => (
          <li key={title}>
            <b>{title}</b> <TextWithCode of={`${task} Try it with \`${command}\`.`} />
          </li>
        ))}
      </ul>
    </section>
  );
}
