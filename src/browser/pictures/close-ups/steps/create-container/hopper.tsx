/**
 * Draws containerd as a funnel with two slots, one for each part of the command line. It prints their
 * contents on a sheet, the container's description.
 */

import type { ComponentChildren } from 'preact';
import { mix } from '../../../clock/motion.ts';
import { Sheet } from '../../kit/basic-shapes.tsx';
import { Part } from '../../kit/part.tsx';
import { At } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import type { Facts } from './facts.ts';

const TOP = 186;
const SLOT_DEPTH = 64;
const BOTTOM = 276;
export const SLOT_MIDDLE: number = TOP + SLOT_DEPTH / 2;
const SHEET_HEIGHT = 57;
/** The distance from each side of the drawing to the funnel's bottom edge. */
const INSET = 40;

interface HopperProps {
  readonly slots: readonly { readonly x: number; readonly room: number }[];
  readonly width: number;
  readonly facts: Facts;
  /** How far the sheet has come out, from 0 to 1. */
  readonly printed: number;
}

const quoteIfSpaced = (word: string): string => (/\s/.test(word) ? JSON.stringify(word) : word);

export function Hopper({ slots, width, facts, printed }: HopperProps): ComponentChildren {
  const variables = [...facts.variables, ...(facts.serviceVariables ?? [])];
  const sheetWidth = Math.min(400, width - 2 * INSET - 16);
  const shoulder = TOP + SLOT_DEPTH - 2;
  return (
    <g data-tone="runtime">
      <At
        spot={[(width - sheetWidth) / 2, mix(BOTTOM - SHEET_HEIGHT - 4, BOTTOM, printed)]}
        opacity={Math.ceil(printed)}
      >
        <Sheet width={sheetWidth} height={SHEET_HEIGHT} />
        <Text x={10} y={13} anchor="start" tone="runtime" isBold>
          description
        </Text>
        <Part name="command">
          <Text x={10} y={37} anchor="start" color="var(--ink)" width={sheetWidth - 24} lines={2} isCode>
            {facts.result.map(quoteIfSpaced).join(' ')}
          </Text>
        </Part>
        <Part name="extras">
          <Text
            x={sheetWidth - 16}
            y={13}
            anchor="end"
            tone={variables.length > 0 ? 'reader' : undefined}
            width={variables.length > 0 ? sheetWidth - 104 : undefined}
          >
            {variables.length > 0 ? `+ env: ${variables.join(', ')}` : '+ other settings'}
          </Text>
        </Part>
      </At>
      <path
        d={`M12 ${TOP + 6}H${width - 12}V${shoulder}L${width - INSET} ${BOTTOM - 3}H${INSET}L12 ${shoulder}Z`}
        fill="var(--body-left)"
        stroke="var(--body-left)"
        stroke-width="8"
        stroke-linejoin="round"
      />
      {slots.map(({ x, room }) => {
        const side = Math.round(room / 2 + 3);
        return (
          <At key={x} spot={[x, TOP]}>
            <path
              d={`M${-side - 4} 0l4 12V${SLOT_DEPTH - 10}q0 10 10 10H${side - 10}q10 0 10-10V12l4-12Z`}
              data-tone="land"
              fill="var(--wash)"
            />
          </At>
        );
      })}
      {[-60, 60].map((x) => (
        <At key={x} spot={[width / 2 + x, BOTTOM - 13]} turn={4 * x * printed}>
          <g fill="none" stroke="var(--body-top)" stroke-width="4.5">
            <circle r="8.4" stroke-dasharray="3.3 3.3" />
            <circle r="5.4" />
          </g>
        </At>
      ))}
      <Text x={width / 2} y={BOTTOM - 13} color="#fff" isBold>
        containerd
      </Text>
    </g>
  );
}
