/** Loads the program and the close-up for a step's embeddable page. */
import type { CloseUp } from '../../browser/pictures/close-ups/close-up.ts';
import { loadEmbed } from '../../browser/pictures/close-ups/share/load-embed.ts';
import { workbenchAfter, workbenchKey } from '../../explain/workbenches.ts';
import { joinFiles, splitFiles } from '../../runtime/card-text.ts';
import { readCardText } from './card-files.ts';

export interface EmbedContent {
  readonly closeUp: CloseUp;
  /** The step's files and its workbench's extra files, joined into one string. */
  readonly program: string;
  readonly workbenchProgram?: string | undefined;
}

export async function loadEmbedContent(step: string): Promise<EmbedContent> {
  const key = `steps/${step}.ts`;
  const [{ first, others }, workbench] = [splitFiles(readCardText(key)), workbenchAfter(key)];
  const workbenchFiles = workbench && splitFiles(readCardText(workbenchKey(workbench)));
  const program = joinFiles({ first, others: { ...workbenchFiles?.others, ...others } });
  const closeUp = await loadEmbed(step, program, workbenchFiles?.first);
  if (!closeUp) throw new Error(`There's no close-up in src/browser/pictures/close-ups/steps/${step}.tsx`);
  return { closeUp, program, workbenchProgram: workbenchFiles?.first };
}
