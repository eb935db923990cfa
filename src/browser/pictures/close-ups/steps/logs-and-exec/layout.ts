/** Where things are in step 29's drawing, and the wires between them. The control plane is above the node. */
import { mix } from '../../../clock/motion.ts';
import { NARROW, WIDE } from '../../close-up.ts';
import type { Spot } from '../../kit/place.tsx';

export const NODE_TOP = 166;
export const SHEET_TOP = 288;
/** The y coordinate that the node's programs stand on. Their names are below it. */
export const GROUND = 250;
export const RADIUS = 25;

export type WireSegment =
  'request' | 'store' | 'call' | 'port' | 'runtime' | 'exec' | 'output' | 'write' | 'read';

/** The x coordinate of each component, and the path of each wire. */
export interface LogsAndExecLayout {
  readonly width: number;
  /** The right edge of kubectl's box. */
  readonly terminal: number;
  readonly server: number;
  readonly etcd: number;
  readonly kubelet: number;
  readonly containerd: number;
  /** The x coordinates of the container's main process and of the one that exec starts (`guest`). */
  readonly main: number;
  readonly guest: number;
  readonly segments: Readonly<Record<WireSegment, readonly Spot[]>>;
}

export function computeLayout(width: number): LogsAndExecLayout {
  const x = (narrow: number, wide: number): number => mix(narrow, wide, (width - NARROW) / (WIDE - NARROW));
  const [terminal, server, etcd] = [x(208, 306), x(258, 394), x(332, 494)];
  const [guest, main, containerd, kubelet] = [x(44, 66), x(98, 128), x(178, 262), server];
  const [call, level] = [server - 14, GROUND - RADIUS];
  const segments: LogsAndExecLayout['segments'] = {
    request: [
      [terminal, 68],
      [server - 30, 68],
    ],
    store: [
      [server + 30, 68],
      [etcd - 21, 68],
    ],
    call: [
      [call, 100],
      [call, NODE_TOP - 15],
    ],
    port: [
      [call, NODE_TOP + 12],
      [call, 194],
    ],
    runtime: [
      [kubelet - 27, level],
      [containerd + 28, level],
    ],
    exec: [
      [containerd, 200],
      [containerd, 180],
      [guest, 180],
      [guest, level - RADIUS - 3],
    ],
    output: [
      [main + RADIUS + 2, level],
      [containerd - 28, level],
    ],
    write: [
      [containerd, 270],
      [containerd, SHEET_TOP - 2],
    ],
    read: [
      [kubelet, 260],
      [kubelet, SHEET_TOP - 2],
    ],
  };
  return { width, terminal, server, etcd, kubelet, containerd, main, guest, segments };
}
