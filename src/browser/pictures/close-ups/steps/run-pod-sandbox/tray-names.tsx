import { memo } from '../../../shapes/memo.tsx';
import { HEIGHT, WIDE } from '../../close-up.ts';
import { At } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { type Camera, onTray, seen } from '../node/floor-plan.ts';
import { EDGE, Leader, Plate } from '../node/labels.tsx';
import { namespaceNames } from '../node/namespaces.ts';
import { type Sandbox, typesOf } from './facts.ts';

const WIDTH = 150;
const PITCH = 18;

interface TrayNamesProps {
  readonly title: string;
  readonly sandbox: Sandbox;
  readonly camera: Camera;
  /** The drawing's width. */
  readonly width: number;
  readonly hasNetwork: boolean;
  readonly hasOthers: boolean;
}

/** A card that names the sandbox's trays from the top down. A namespace that belongs to the node has no tray. */
export const TrayNames = memo<TrayNamesProps>(({ title, sandbox, camera, width, hasNetwork, hasOthers }) => {
  const trays = typesOf(sandbox, 'pod');
  const rows = sandbox.namespaces.filter(({ owner }) => owner !== 'process').reverse();
  const height = (rows.length + 2) * PITCH + 14;
  const left = width - EDGE - WIDTH;
  const top = HEIGHT - EDGE - height;
  const yOf = (row: number): number => top + 18 + (row + 1) * PITCH;
  return (
    <>
      <At spot={[left, top]}>
        <Plate width={WIDTH} height={height} />
        <Text x={8} y={15} anchor="start" color="var(--ink)" size={16} isBold>
          {title}
        </Text>
      </At>
      {rows.map(({ type, owner }, row) => {
        const level = trays.indexOf(type);
        const isMade = owner === 'pod' && (type === 'network' ? hasNetwork : hasOthers);
        const wall = seen(camera, onTray(level, width === WIDE ? 160 + 22 * level : 72 + 11 * level));
        return (
          <g key={type}>
            {isMade && <Leader way={[[left + 3, yOf(row)], [wall[0], yOf(row)], wall]} tone="runtime" />}
            <Text
              x={left + 8}
              y={yOf(row)}
              anchor="start"
              tone={isMade ? 'runtime' : undefined}
              isBold={isMade}
            >
              {`${owner === 'node' ? 'node’s ' : isMade ? '' : 'no '}${namespaceNames[type]}`}
            </Text>
          </g>
        );
      })}
      <Text x={left + 8} y={yOf(rows.length)} anchor="start" isCode={hasNetwork}>
        {hasNetwork ? sandbox.address : 'no address'}
      </Text>
    </>
  );
});
