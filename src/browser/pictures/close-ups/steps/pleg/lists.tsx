/** The two lists that PLEG compares, and what it makes of them. */
import type { ComponentChildren } from 'preact';
import { At } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { Sheet, Tag } from '../../kit/things.tsx';

/** The container in the last list and in the new one, and the difference. */
const findings = {
  started: [undefined, 'running', 'ContainerStarted'],
  same: ['running', 'running', 'no difference'],
  died: ['running', 'exited', 'ContainerDied'],
} as const;

const [WIDTH, HEIGHT, GAP] = [106, 44, 6];

/** The origin is the middle of its top edge. */
export function Lists({
  container,
  found,
}: {
  container: string;
  found: keyof typeof findings;
}): ComponentChildren {
  const [before, now, difference] = findings[found];
  const lists = [
    ['last list', before],
    ['new list', now],
  ] as const;
  return (
    <>
      {lists.map(([title, state], index) => (
        <At key={title} spot={[index * (WIDTH + GAP) - 174, 0]}>
          <Sheet width={WIDTH} height={HEIGHT} />
          <Text x={7} y={13} anchor="start" tone="kubelet" isBold>
            {title}
          </Text>
          <Text x={7} y={31} anchor="start" color="var(--ink)" width={WIDTH - 10}>
            {state ? `${container} ${state}` : `no ${container}`}
          </Text>
        </At>
      ))}
      <At spot={[114, HEIGHT / 2]}>
        <Tag tone={found === 'same' ? 'quiet' : 'kubelet'}>{difference}</Tag>
      </At>
    </>
  );
}
