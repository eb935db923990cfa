/** Checks the quantities and taints in a cluster's options. Each error says how to fix the value. */

import type { Taint } from '../generated/core-v1.ts';
import type { Quantity } from '../object.ts';
import { isQuantity } from '../quantities.ts';

const EFFECTS: readonly unknown[] = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'];

export function checkQuantities(where: string, quantities: Readonly<Record<string, Quantity>>): void {
  for (const [resource, quantity] of Object.entries(quantities)) {
    if (!isQuantity(quantity))
      throw new Error(
        `${where}: ${resource} can't be ${JSON.stringify(quantity)}. Use a quantity, such as '4'.`,
      );
  }
}

export function checkTaints(where: string, taints: readonly Taint[]): void {
  for (const taint of taints) {
    if (typeof taint?.key !== 'string' || !EFFECTS.includes(taint.effect))
      throw new Error(
        `${where}: ${JSON.stringify(taint)} isn't a taint. Write { key: 'example.com/spot', effect: 'NoSchedule' }. The effect can be ${EFFECTS.join(', ')}.`,
      );
  }
}
