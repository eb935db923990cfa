/**
 * Draws the two things that keep a sandbox's Linux namespaces open, a file and the pause process. Each has a
 * panel that lists its namespaces.
 */
import type { ComponentChildren } from 'preact';
import { Fade, Line } from '../../../shapes/block.tsx';
import { Document } from '../../../shapes/document.tsx';
import { memo } from '../../../shapes/memo.tsx';
import { Process } from '../../../shapes/process.tsx';
import { type Point, rounded } from '../../../shapes/projection.ts';
import type { Tone } from '../../../shapes/tone.ts';
import { WIDE } from '../../close-up.ts';
import { Part } from '../../kit/part.tsx';
import { At, type Spot } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { type NodeCamera, onTray, toScreen } from '../node/floor-plan.ts';
import { EDGE, LeaderLine, Plate } from '../node/labels.tsx';
import { namespaceNames } from '../node/namespaces.ts';
import { heldByPause, namespacesOwnedBy, type Sandbox } from './facts.ts';

const FILE: Point = [4, 180, 0];
const PANEL_WIDTH = 150;
const ROW = 19;
const heightOf = (rows: number): number => 30 + ROW * rows;

interface HoldersProps {
  readonly sandbox: Sandbox;
  readonly camera: NodeCamera;
  /** The drawing's size. */
  readonly width: number;
  readonly height: number;
  /** The fade-in progress of the file's panel and of the pause process's panel, from 0 to 1. */
  readonly file: number;
  readonly pause: number;
  readonly isFileRemoved: boolean;
  readonly hasPauseEnded: boolean;
  /** Whether the sandbox has no processes left, so the namespaces that pause held are gone. */
  readonly isEmpty: boolean;
}

export const Holders = memo<HoldersProps>((props) => {
  const { sandbox, camera, width, height, file, pause, isFileRemoved, hasPauseEnded, isEmpty } = props;
  const podNamespaces = namespacesOwnedBy(sandbox, 'pod');
  const held = heldByPause(sandbox).toReversed();
  const nodeNamespaces = namespacesOwnedBy(sandbox, 'node');
  const hasFile = sandbox.inFiles.length > 0;
  const bottom = height - EDGE;
  const right = width - EDGE - PANEL_WIDTH;
  const icon = <Document bars={['runtime', 'runtime', 'runtime']} />;
  return (
    <>
      <Fade to={hasFile ? file : 0}>
        {!isFileRemoved && (
          <>
            <Rope from={toScreen(camera, FILE, 8, -16)} to={toScreen(camera, [62, 196, 7])} />
            <At spot={toScreen(camera, FILE)} scale={0.85 * camera.zoom}>
              {icon}
            </At>
          </>
        )}
        <Panel
          corner={[EDGE, bottom]}
          title={isFileRemoved ? 'the file held' : 'a file holds'}
          icon={<At scale={0.36}>{icon}</At>}
          rows={[
            isFileRemoved
              ? { name: 'network: gone' }
              : { name: 'the network open', to: toScreen(camera, FILE, -10, -5) },
          ]}
          tone={isFileRemoved ? 'bad' : 'runtime'}
        />
      </Fade>
      <Fade to={nodeNamespaces.length > 0 ? file : 0}>
        <Panel
          corner={[EDGE, bottom - (hasFile ? heightOf(1) + 4 : 0)]}
          title="the node’s own"
          rows={nodeNamespaces.map((type) => ({ name: namespaceNames[type] }))}
          tone="quiet"
        />
      </Fade>
      <Fade to={held.length > 0 ? pause : 0}>
        <Panel
          corner={[right, bottom]}
          title={hasPauseEnded ? 'pause held' : 'pause holds'}
          icon={<Process tone="quiet" radius={9} mark="asleep" />}
          rows={held.map((type, row) =>
            isEmpty
              ? { name: `${namespaceNames[type]}: gone` }
              : {
                  name: namespaceNames[type],
                  to: toScreen(
                    camera,
                    onTray(podNamespaces.indexOf(type), width === WIDE ? 168 - 26 * row : 100 - 12 * row),
                  ),
                },
          )}
          tone={isEmpty ? 'bad' : 'runtime'}
        />
      </Fade>
    </>
  );
});

/** Draws a line that ties the file to the network namespace in the drawing. */
const Rope = ({ from, to: [x, y] }: { from: Spot; to: Spot }): ComponentChildren => (
  <>
    <Line d={`M${[...from, x, y].map((value) => rounded(value)).join(' ')}`} color="var(--ink)" width={2.6} />
    <circle
      cx={rounded(x)}
      cy={rounded(y)}
      r="3.6"
      fill="var(--card)"
      stroke="var(--ink)"
      stroke-width="2.2"
    />
  </>
);

interface PanelProps {
  /** The panel's bottom left corner. */
  readonly corner: Spot;
  readonly title: string;
  readonly icon?: ComponentChildren;
  /** One row per namespace. A pointer line leads from the row to the position `to`. */
  readonly rows: readonly { readonly name: string; readonly to?: Spot }[];
  readonly tone: Tone;
}

function Panel({ corner: [left, bottom], title, icon, rows, tone }: PanelProps): ComponentChildren {
  const top = bottom - heightOf(rows.length);
  const yOf = (row: number): number => 36 + ROW * row;
  return (
    <>
      {rows.map(({ name, to }, row) => {
        const y = top + yOf(row);
        return to && <LeaderLine key={name} way={[[left, y], [to[0], y], to]} tone={tone} />;
      })}
      <At spot={[left, top]}>
        <Plate width={PANEL_WIDTH} height={heightOf(rows.length)} />
        <At spot={[17, 24]}>{icon}</At>
        <Text x={icon ? 32 : 8} y={15} anchor="start" size={15} tone={tone} isBold>
          {title}
        </Text>
        {rows.map(({ name }, row) => (
          <Part key={name} name={`${name} row`} padding={1}>
            <Text x={8} y={yOf(row)} anchor="start" color="var(--ink)">
              {name}
            </Text>
          </Part>
        ))}
      </At>
    </>
  );
}
