/** Runs a plugin on a workbench for one round, and returns the advice under "Use it on your cluster". */
import {
  buildExtenderAdvice,
  type ExtenderAdvice,
} from '../../../../src/browser/pages/workbench/extender/advice.ts';
import { readCardText } from '../../../../src/generator/programs/card-files.ts';
import { withFile } from '../../../../src/runtime/card-text.ts';
import { runText } from '../../../content/run-cell.ts';

export async function adviceFor(
  name: 'score' | 'filter',
  plugin: string,
  config?: string,
): Promise<ExtenderAdvice> {
  const program = readCardText(`workbench/${name}.ts`).replace('  figures,', '$& days: 1,');
  const text = withFile(config ? withFile(program, 'scheduler.yaml', config) : program, 'plugin.ts', plugin);
  return buildExtenderAdvice(text, await runText(text));
}
