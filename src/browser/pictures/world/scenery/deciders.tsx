/**
 * Draws the platforms under the scheduler and the controllers, and each node's score as a stack of bricks.
 */
import { ease } from '../../clock/motion.ts';
import { Block, Fade, Shadow } from '../../shapes/block.tsx';
import { Cordon } from '../../shapes/cordon.tsx';
import { memo } from '../../shapes/memo.tsx';
import { Badge } from '../../shapes/process.tsx';
import { facing, type Point } from '../../shapes/projection.ts';
import { MACHINE_HEIGHT, SmallNode } from '../../shapes/small-node.tsx';
import type { FloorArea } from '../floor-plan.ts';
import { FLOOR, scoreAt } from '../layout.ts';
import type { ScoreStack } from '../state.ts';

export const SCHEDULER_BASE: FloorArea = { at: [16, -418, 0], width: 350, depth: 166 };
export const CONTROLLERS_BASE: FloorArea = { at: [470, -394, 0], width: 256, depth: 130 };

export const Base = memo<FloorArea>(({ at, width, depth }) => (
  <g data-tone="scheduler">
    <Shadow at={at} of={[width, depth, 20]} length={8} />
    <Block material="base" at={at} size={[width, depth, FLOOR]} radius={20} />
  </g>
));

export function topOfStack(index: number, { bricks }: ScoreStack): Point {
  const [u, v, z] = scoreAt(index);
  return [u + 19, v + 19, bricks.reduce((top, { height }) => top + height, z + MACHINE_HEIGHT)];
}

export const Stack = memo<{ at: Point; scale?: number; stack: ScoreStack }>(({ at, scale, stack }) => {
  let top = MACHINE_HEIGHT;
  return (
    <g data-tone="quiet" transform={facing(at, scale)}>
      <SmallNode />
      {stack.bricks.map(({ height, tone, landed }, brick) => {
        const z = top;
        top += height;
        return (
          <Fade key={brick} to={landed}>
            <g data-tone={tone} transform={landed < 1 ? facing([0, 0, 30 * (1 - ease(landed))]) : undefined}>
              <Block at={[3, 3, z]} size={[32, 32, Math.max(1, height - 2)]} radius={3} />
            </g>
          </Fade>
        );
      })}
      {stack.isCordoned && <Cordon at={[-6, -6, 0]} width={50} depth={50} />}
      {stack.isRefused && (
        <g transform={facing([19, 19, 26])}>
          <Badge tone="bad" mark="cross" />
        </g>
      )}
    </g>
  );
});
