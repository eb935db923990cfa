/** Draws the nodes of the course's control plane, each as a tray with its Pods. */
import type { VNode } from 'preact';
import type { ShownPod, StoreLog } from '../../../compact/driver/store-log.ts';

/** The most Pods or free slots to draw for a node. Beyond that, a count is shown. */
const PLACES_SHOWN = 8;

export const podsIn = ({ nodes, waiting }: StoreLog): ShownPod[] => [
  ...nodes.flatMap(({ pods }) => pods),
  ...waiting,
];

/** Describes how the reader's edit moved a Pod, such as "was on node-1". Undefined if it didn't move. */
function describeMove({ name, node }: ShownPod, before: StoreLog): string | undefined {
  const old = podsIn(before).find((pod) => pod.name === name);
  if (!old) return 'new';
  if (old.node === node) return undefined;
  return old.node ? `was on ${old.node}` : 'had no node';
}

interface Props {
  readonly log: StoreLog;
  /** The log from before the reader's edit, used to mark the Pods that moved. */
  readonly before?: StoreLog | undefined;
  /** Whether to omit the phase of a Running Pod, and to name any image other than nginx. */
  readonly isBrief?: boolean;
}

export function Trays({ log: { nodes, waiting }, before, isBrief }: Props): VNode {
  const draw = (pod: ShownPod): VNode => {
    const { name, phase, image } = pod;
    const moved = before && describeMove(pod, before);
    const isUsual = isBrief && phase === 'Running' && !waiting.includes(pod);
    const notes = [isBrief && image !== 'nginx' && image !== name && image, !isUsual && phase, moved];
    return (
      <span key={name} class={moved && 'moved'} data-tone={phase === 'Running' ? 'good' : 'quiet'}>
        {name} <small>{notes.filter(Boolean).join(', ')}</small>
      </span>
    );
  };
  const missingNodes = [...new Set(waiting.map(({ node }) => node))];
  return (
    <div class="nodes">
      {nodes.map(({ name, pods, places, isCordoned }) => (
        <Tray
          key={name}
          name={name}
          note={isCordoned ? 'cordoned' : undefined}
          tone="kubelet"
          pods={pods.map(draw)}
          free={places - pods.length}
        />
      ))}
      {missingNodes.map((node) => (
        <Tray
          key={node ?? ''}
          name={node || 'no node'}
          note={node && 'doesn’t exist'}
          tone="quiet"
          pods={waiting.filter((pod) => pod.node === node).map(draw)}
          free={0}
        />
      ))}
    </div>
  );
}

interface TrayProps {
  readonly name: string;
  readonly note: string | undefined;
  readonly tone: string;
  readonly pods: readonly VNode[];
  readonly free: number;
}

function Tray({ name, note, tone, pods, free }: TrayProps): VNode {
  return (
    <div class="tray" data-tone={tone}>
      <b>
        {name}
        {note && <small> {note}</small>}
      </b>
      {pods.slice(0, PLACES_SHOWN)}
      {pods.length > PLACES_SHOWN && `and ${pods.length - PLACES_SHOWN} more`}
      {free > PLACES_SHOWN ? `room for ${free}` : Array.from({ length: free }, (_, at) => <i key={at} />)}
    </div>
  );
}
