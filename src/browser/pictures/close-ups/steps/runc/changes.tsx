/** Draws a checklist of the four things that runc changes about a process, each with its current value. */

import type { ComponentChildren } from 'preact';
import { between } from '../../../clock/motion.ts';
import { PassOrFail } from '../../kit/basic-shapes.tsx';
import { Part } from '../../kit/part.tsx';
import { At, type Spot } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { LeaderLine, Plate } from '../node/labels.tsx';
import { ALL_CAPABILITIES, formatLimits, keepsAllPrivileges } from './differences.ts';
import type { Facts, RuncStage } from './facts.ts';
import { CapabilityGrid } from './keys.tsx';
import { baseName } from './stops.tsx';

type Change = Extract<RuncStage, 'cgroup' | 'namespaces' | 'root' | 'privileges'>;

interface ChangesProps {
  readonly facts: Facts;
  readonly left: number;
  readonly width: number;
  readonly isTall: boolean;
  /** How many capabilities the process has at this moment. */
  readonly kept: number;
  /** The position in the drawing that each checklist item points to. */
  readonly targets: Readonly<Partial<Record<Change, Spot>>>;
  built(stage: RuncStage): number;
}

export function listChanges(facts: Facts): [stage: Change, title: string, before: string, after: string][] {
  const { processes, image, isReadOnly, capabilities, uid } = facts;
  return [
    ['cgroup', 'Limits', 'none of its own', formatLimits(facts).join(', ') || 'own cgroup, no limit'],
    ['namespaces', 'View', 'the whole node', `${processes} processes`],
    [
      'root',
      'Files',
      'the node’s',
      isReadOnly ? 'read-only image' : `the ${baseName(image).replace(/:latest$/, '')} image`,
    ],
    [
      'privileges',
      'Privileges',
      'all of root’s',
      uid === 0 ? `${capabilities} of root’s ${ALL_CAPABILITIES}` : `those of user ${uid}`,
    ],
  ];
}

export function Changes({
  facts,
  left,
  width,
  isTall,
  kept,
  targets,
  built,
}: ChangesProps): ComponentChildren {
  const isUnchanged: Partial<Record<RuncStage, boolean>> = {
    namespaces: facts.processes === 'the node’s',
    privileges: keepsAllPrivileges(facts),
  };
  return listChanges(facts).map(([stage, title, before, after], row) => {
    const isDone = built(stage) > 0.7;
    const tone = !isDone ? 'quiet' : isUnchanged[stage] ? 'reader' : 'runtime';
    const hasKeys = stage === 'privileges';
    const top = isTall ? 76 + 60 * row : 48 + 45 * row;
    const target = targets[stage];
    return (
      <g key={stage}>
        {isDone && !isUnchanged[stage] && target && (
          <LeaderLine way={[[left, top + 20], target]} tone={tone} />
        )}
        <At spot={[left, top]}>
          <Part name={stage} padding={2}>
            <Plate width={width} height={hasKeys && built(stage) > 0 ? 92 : 40} />
          </Part>
          <Text x={8} y={12} anchor="start" tone={tone} isBold>
            {title}
          </Text>
          <Text x={8} y={29} anchor="start" width={width - 10}>
            {isDone ? after : before}
          </Text>
          <At spot={[width - 13, 13]} scale={isUnchanged[stage] ? 0 : 0.75}>
            <circle r="10" class="upcoming" />
            <PassOrFail isGood shown={between(built(stage), 0.7, 1)} />
          </At>
          {hasKeys && (
            <At spot={[6, 42]} opacity={between(built(stage), 0, 0.15)}>
              <CapabilityGrid kept={kept} width={width - 12} />
            </At>
          )}
        </At>
      </g>
    );
  });
}
