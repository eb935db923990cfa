/** What a step's embed runs and draws, since version 2. */
import type { CloseUp } from '../../browser/pictures/close-ups/close-up.ts';
import { loadEmbed } from '../../browser/pictures/close-ups/share/load-embed.ts';
import { workbenchAfter, workbenchKey } from '../../explain/workbenches.ts';
import { joinFiles, splitFiles } from '../../runtime/card-text.ts';
import { readCardText } from './card-files.ts';

export interface Embedded {
  readonly closeUp: CloseUp;
  /** The lesson's card, with the YAML files of its workbench. */
  readonly program: string;
  readonly workbenchProgram?: string | undefined;
}

export async function embedded(step: string): Promise<Embedded> {
  const key = `steps/${step}.ts`;
  const [{ first, others }, workbench] = [splitFiles(readCardText(key)), workbenchAfter(key)];
  const day = workbench && splitFiles(readCardText(workbenchKey(workbench)));
  const program = joinFiles({ first, others: { ...day?.others, ...others } });
  const closeUp = await loadEmbed(step, program, day?.first);
  if (!closeUp) throw new Error(`There's no close-up in src/browser/pictures/close-ups/steps/${step}.tsx`);
  return { closeUp, program, workbenchProgram: day?.first };
}
