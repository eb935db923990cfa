/** Draws the close-up of a mystery's cause, as the page does. */

import { loadCloseUp } from '../../../../src/browser/pictures/close-ups/load-close-up.ts';
import { stepNumbered } from '../../../../src/build/book/steps.ts';
import type { Run } from '../../../../src/explain/questions/run.ts';
import { startMystery } from '../../../../src/extras/mysteries/core/run.ts';
import type { MysteryVariant } from '../../../../src/extras/mysteries/core/variant.ts';
import { findFailedScene, variantShowingCause } from '../../../../src/extras/mysteries/page/failed-scene.ts';
import { type Drawn, draw } from '../../../browser/pictures/close-ups/play.ts';

/** @param known the run that shows this cause, if the test has it already */
export async function pictureOf(
  variant: MysteryVariant,
  index: number,
  known?: Run,
): Promise<Drawn<unknown> | undefined> {
  const { step = 0, pod } = variant.causes[index] ?? {};
  const name = stepNumbered(step)?.name ?? '';
  const closeUp = await loadCloseUp(name);
  if (!closeUp) throw new Error(`Step ${step} has no close-up.`);
  const run = known ?? (await startMystery(variantShowingCause(variant, index))).cluster.trace;
  const scene = findFailedScene(name, closeUp, run, pod);
  return scene && draw(closeUp, run, { subject: scene.subject });
}
