/** Draws the picture (close-up) that explains a mystery's cause, as the solution page does. */

import { loadCloseUp } from '../../../../src/browser/pictures/close-ups/load-close-up.ts';
import type { Run } from '../../../../src/explain/questions/run.ts';
import { startMystery } from '../../../../src/extras/mysteries/core/run.ts';
import type { MysteryVariant } from '../../../../src/extras/mysteries/core/variant.ts';
import { findFailedScene, variantShowingCause } from '../../../../src/extras/mysteries/page/failed-scene.ts';
import { stepNumbered } from '../../../../src/generator/content/steps.ts';
import { type DrawnCloseUp, draw } from '../../../browser/pictures/close-ups/play.ts';

/**
 * Draws the cause at `index`, or returns undefined if it has no picture. Pass `existingRun` to avoid running
 * the mystery again.
 */
export async function drawCause(
  variant: MysteryVariant,
  index: number,
  existingRun?: Run,
): Promise<DrawnCloseUp<unknown> | undefined> {
  const { step = 0, pod } = variant.causes[index] ?? {};
  const name = stepNumbered(step)?.name ?? '';
  const closeUp = await loadCloseUp(name);
  if (!closeUp) throw new Error(`Step ${step} has no close-up.`);
  const run = existingRun ?? (await startMystery(variantShowingCause(variant, index))).cluster.trace;
  const scene = findFailedScene(name, closeUp, run, pod);
  return scene && draw(closeUp, run, { subject: scene.subject });
}
