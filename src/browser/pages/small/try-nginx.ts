/** Tests that a reader's cluster can run an nginx Pod, before they download it. */
import { APPROVED } from '../../state/run/run.ts';
import { storeOf } from '../../state/run/store-of.ts';
import { readLogOrError } from '../../widgets/cluster/log-or-error.ts';
import { tabsIn } from './cluster-text.ts';
import { describeNginxFailure } from './messages.ts';
import { describeUnsupportedSyntax } from './node-syntax.ts';
import { buildNginxProgram } from './programs.ts';

/** Resolves to a warning, or to undefined if nginx runs. */
export const tryNginx = async (text: string): Promise<string | undefined> =>
  describeUnsupportedSyntax(tabsIn(text)) ??
  describeNginxFailure(
    readLogOrError(
      await storeOf(document.body).runner.run({
        program: buildNginxProgram(text),
        purpose: 'test',
        origin: APPROVED,
      }),
    ),
  );
