/** Draws the objects that move through the picture, such as documents and envelopes. */
import type { ComponentChildren, VNode } from 'preact';
import { clamp } from '../../clock/motion.ts';
import { Cordon } from '../../shapes/cordon.tsx';
import { Document, Envelope, Slip } from '../../shapes/document.tsx';
import { Layers } from '../../shapes/layer.tsx';
import { Badge } from '../../shapes/process.tsx';
import { facing, shifted } from '../../shapes/projection.ts';
import { Watcher } from '../../shapes/watcher.tsx';
import { ETCD, TOWER } from '../layout.ts';
import type { Cargo, Mover } from '../state.ts';
import { Runc } from './sandbox.tsx';

/** Returns the factor by which moving objects are enlarged when zoomed out, so that they stay visible. */
export const boostAt = (zoom: number): number => clamp(1.12 / zoom, 1, 1.4);

export const isBehindServer = ({ at: [u, v] }: Mover): boolean =>
  (u > TOWER - 60 && u < ETCD - 70 && v < 20 && v > -130) || (v < -130 && v > -200 && u > 0);

export function Moving({
  mover: { at, cargo, size },
  boost,
}: {
  mover: Mover;
  boost: number;
}): ComponentChildren {
  const isInHall = Math.abs(at[1]) < 30 && at[0] > 10 && at[0] < ETCD - 60;
  const isTrueSize = isInHall || cargo.shape === 'layer' || cargo.shape === 'watcher';
  return <g transform={facing(shifted(at, 0, 0, 3), isTrueSize ? size : size * boost)}>{shapeOf(cargo)}</g>;
}

function shapeOf(cargo: Cargo): VNode {
  switch (cargo.shape) {
    case 'document':
    case 'copy':
      return <Document bars={cargo.bars} isCopy={cargo.shape === 'copy'} />;
    case 'slip':
      return <Slip tone={cargo.tone} />;
    case 'envelope':
      return <Envelope tone={cargo.tone} />;
    case 'layer':
      return <Layers at={[0, 0, -3]} tone={cargo.tone} />;
    case 'watcher':
      return <Watcher at={[-30, -28, -3]} tone={cargo.tone} awake={1} />;
    case 'runc':
      return <Runc />;
    case 'barrier':
      return <Cordon at={[-24, -10, -3]} width={48} depth={20} />;
    case 'badge':
      return <Badge tone={cargo.tone} mark={cargo.mark} />;
  }
}
