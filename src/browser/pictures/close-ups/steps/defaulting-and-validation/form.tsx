/** The Pod as a form: four large blanks for its limits and requests, and a line for each other default. */
import type { ComponentChildren } from 'preact';
import { between, eased, pop, pulse } from '../../../clock/motion.ts';
import { Line } from '../../../shapes/block.tsx';
import { rounded } from '../../../shapes/projection.ts';
import type { Tone } from '../../../shapes/tone.ts';
import type { DrawingProps } from '../../close-up.ts';
import { At, type Spot, slot, thrown, Wire } from '../../kit/place.tsx';
import { Text, widthOf } from '../../kit/text.tsx';
import { Box, Sheet } from '../../kit/things.tsx';
import { type Amount, type Facts, isAboutResources, isAtLimit, RESOURCES, type Resource } from './facts.ts';
import { Hardware } from './hardware.tsx';

const FORM_HEIGHT = 320;
const ROWS = { limits: 68, requests: 162 } as const;
const ROW_NAMES = { limits: 31, requests: 125 } as const;
const SLOT_HEIGHT = 54;
const BLANKS = { top: 204, pitch: 17, most: 7 };

export const toneOf = (amount: Amount | undefined): Tone =>
  amount?.origin === 'sent' ? 'kubectl' : 'server';

/** The middle of a large blank. */
export const slotOf = (list: keyof typeof ROWS, resource: Resource, width: number): Spot => [
  slot(RESOURCES.indexOf(resource), RESOURCES.length, 7, width - 7),
  ROWS[list],
];

/** Between a limit and its request. */
const linkOf = (resource: Resource, width: number): Spot => [
  slotOf('limits', resource, width)[0],
  (ROWS.limits + ROWS.requests) / 2,
];

const Comparison = ({ isEqual }: { isEqual: boolean }): ComponentChildren => (
  <g data-tone={isEqual ? 'server' : 'quiet'}>
    <circle r="13" fill="var(--accent)" />
    <Line d={`M-6-3H6M-6 3H6${isEqual ? '' : 'M3-8-3 8'}`} color="var(--paper)" width={2} />
  </g>
);

type Props = Omit<DrawingProps<Facts>, 'time'>;

export function Form({ facts, progress, width }: Props): ComponentChildren {
  const isWrong = progress('Check') > 0.5 && facts.mistakes?.some(isAboutResources);
  const isNamed = (resource: Resource): boolean =>
    facts.mistakes?.some(({ field, message }) => (field + message).includes(resource)) ?? false;
  return (
    <>
      <Sheet width={width} height={FORM_HEIGHT} />
      <Text x={12} y={13} anchor="start" color="var(--ink)" isBold>
        Pod
      </Text>
      {(['limits', 'requests'] as const).map((list) => (
        <g key={list}>
          <Text x={width / 2} y={ROW_NAMES[list]} color="var(--ink)" isCode>
            {list}
          </Text>
          {RESOURCES.map((resource) => (
            <At key={resource} spot={slotOf(list, resource, width)}>
              <Box
                tone={isWrong && isNamed(resource) ? 'bad' : 'quiet'}
                width={width / 2 - 14}
                height={SLOT_HEIGHT}
                radius={7}
                fill="var(--wash)"
                stroke="var(--solid)"
                isDashed
              />
              {shownOf(facts[list][resource], progress) < 0.5 && <Text>{resource}</Text>}
            </At>
          ))}
        </g>
      ))}
      {RESOURCES.map((resource) => (
        <Amounts key={resource} resource={resource} facts={facts} progress={progress} width={width} />
      ))}
      {RESOURCES.map((resource) => (
        <At
          key={resource}
          spot={linkOf(resource, width)}
          scale={
            facts.limits[resource] || facts.requests[resource] ? pop(between(progress('Class'), 0, 0.5)) : 0
          }
        >
          <Comparison isEqual={isAtLimit(facts, resource)} />
        </At>
      ))}
      <At opacity={facts.mistakes?.length ? 1 - between(progress('Check'), 0.3, 0.6) : 1}>
        <Blanks names={facts.defaults} filled={progress('Defaults')} width={width} />
      </At>
    </>
  );
}

function shownOf(amount: Amount | undefined, progress: Props['progress']): number {
  if (!amount) return 0;
  return amount.origin === 'sent'
    ? 1
    : eased(progress(amount.origin === 'copied' ? 'Copy' : 'Admission'), 0, 0.9);
}

/** A resource's limit and request. A copied request slides down from the limit, and leaves an arrow. */
function Amounts({ resource, facts, progress, width }: Props & { resource: Resource }): ComponentChildren {
  const [top, bottom] = [slotOf('limits', resource, width), slotOf('requests', resource, width)];
  return (['limits', 'requests'] as const).map((list) => {
    const amount = facts[list][resource];
    const shown = shownOf(amount, progress);
    if (!amount || shown === 0) return null;
    const isCopy = amount.origin === 'copied';
    const [arrow] = top;
    return (
      <g key={list}>
        {isCopy && (
          <Wire
            way={[
              [arrow, top[1] + SLOT_HEIGHT / 2 + 4],
              [arrow, bottom[1] - SLOT_HEIGHT / 2 - 4],
            ]}
            tone="server"
            width={3}
            drawn={between(shown, 0.5, 1)}
            hasArrow
          />
        )}
        <At
          spot={isCopy ? thrown(top, bottom, shown) : slotOf(list, resource, width)}
          scale={isCopy ? 1 + 0.25 * pulse(shown) : pop(shown)}
        >
          <At spot={[0, -9]} scale={0.85}>
            <Hardware resource={resource} value={amount.value} tone={toneOf(amount)} />
          </At>
          <Text y={16} tone={toneOf(amount)} width={width / 2 - 16} isCode>
            {resource === 'cpu' ? `cpu: ${amount.text}` : amount.text}
          </Text>
        </At>
      </g>
    );
  });
}

/** One line after another is filled in. */
function Blanks({
  names,
  filled,
  width,
}: {
  names: readonly string[];
  filled: number;
  width: number;
}): ComponentChildren {
  const more = names.length - BLANKS.most + 1;
  const lines = more > 1 ? [...names.slice(0, BLANKS.most - 1), `and ${more} more`] : names;
  return lines.map((name, row) => {
    const share = between(filled * lines.length, row, row + 1);
    return (
      <At key={row} spot={[12, BLANKS.top + row * BLANKS.pitch]}>
        <At opacity={1 - share}>
          <g data-tone="quiet">
            <Line
              d={`M2 5h${rounded(Math.min(widthOf(name), width - 28))}`}
              color="var(--solid)"
              width={1.2}
              dashes="3 4"
            />
          </g>
        </At>
        <At opacity={share}>
          <Text anchor="start" tone="server" width={width - 14}>
            {name}
          </Text>
        </At>
      </At>
    );
  });
}
