import { memo } from '../../../shapes/memo.tsx';
import { WIDE } from '../../close-up.ts';
import { type Camera, onTray, seen } from '../node/floor-plan.ts';
import { Label } from '../node/labels.tsx';
import { namespaceNames } from '../node/namespaces.ts';
import { type Sandbox, typesOf } from './facts.ts';

const PITCH = 27;

interface TrayNamesProps {
  readonly sandbox: Sandbox;
  readonly camera: Camera;
  /** The drawing's width. */
  readonly width: number;
  readonly hasNetwork: boolean;
  readonly hasOthers: boolean;
}

/** Hangs a name from each tray's wall. A namespace that belongs to the node has no tray. */
export const TrayNames = memo<TrayNamesProps>(({ sandbox, camera, width, hasNetwork, hasOthers }) =>
  sandbox.namespaces
    .filter(({ owner }) => owner !== 'process')
    .map(({ type, owner }, row) => {
      const isOwn = owner === 'pod';
      const title = `${isOwn ? '' : 'node’s '}${namespaceNames[type]}`;
      const level = typesOf(sandbox, 'pod').indexOf(type);
      const wall = seen(camera, onTray(level, width === WIDE ? 84 + 54 * row : 76 + 24 * row));
      const left = isOwn ? wall[0] - 8 : Math.min(wall[0] - 8, width - 176);
      return (
        <Label
          key={type}
          at={[left, (width === WIDE ? 279 : 270) - PITCH * row]}
          anchor="start"
          to={isOwn ? wall : undefined}
          title={title}
          tone={isOwn ? 'runtime' : 'quiet'}
          opacity={Number(type === 'network' ? hasNetwork : hasOthers)}
        />
      );
    }),
);
