/** The four things that runc changes about a process, each as it was before, or as it is afterward. */
import type { ComponentChildren } from 'preact';
import { between } from '../../../clock/motion.ts';
import { At } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { Box, PassOrFail } from '../../kit/things.tsx';
import { ALL_CAPABILITIES, keepsAllPrivileges, limitsOf } from './differences.ts';
import type { Facts, Stage } from './facts.ts';
import { shortName } from './stops.tsx';

const PITCH = 43;

interface ChangesProps {
  readonly facts: Facts;
  readonly width: number;
  built(stage: Stage): number;
}

/** The middle of its top edge is the origin. */
export function Changes({ facts, width, built }: ChangesProps): ComponentChildren {
  const { processes, image, capabilities, uid } = facts;
  const limit = limitsOf(facts).join(', ') || 'no limits set';
  const isUnchanged: Partial<Record<Stage, boolean>> = {
    namespaces: processes === 'the node’s',
    privileges: keepsAllPrivileges(facts),
  };
  const rows: [stage: Stage, title: string, before: string, after: string][] = [
    ['cgroup', 'Limits', 'none of its own', limit],
    ['namespaces', 'View', 'the whole node', `${processes} processes`],
    ['root', 'Files', 'the node’s', `the ${shortName(image).replace(/:latest$/, '')} image`],
    [
      'privileges',
      'Privileges',
      `all ${ALL_CAPABILITIES} of root’s`,
      uid === 0 ? `${capabilities} of root’s ${ALL_CAPABILITIES}` : `those of user ${uid}`,
    ],
  ];
  return rows.map(([stage, title, before, after], row) => {
    const isDone = built(stage) > 0.7;
    const tone = !isDone ? 'quiet' : isUnchanged[stage] ? 'reader' : 'runtime';
    return (
      <At key={stage} spot={[0, (row + 0.5) * PITCH]}>
        <Box
          tone={tone}
          width={width}
          height={PITCH - 4}
          radius={8}
          fill={isDone ? 'var(--card)' : 'none'}
          stroke="var(--mid)"
          isDashed={!isDone}
        />
        <Text x={8 - width / 2} y={-8} anchor="start" tone={tone} isBold>
          {title}
        </Text>
        <Text x={8 - width / 2} y={9} anchor="start" width={width - 10}>
          {isDone ? after : before}
        </Text>
        <At spot={[width / 2 - 14, -7]} scale={isUnchanged[stage] ? 0 : 0.75}>
          <PassOrFail isGood shown={between(built(stage), 0.7, 1)} />
        </At>
      </At>
    );
  });
}
