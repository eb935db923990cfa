/** Tests that a reader's cluster can run an nginx Pod, before they download it. */
import { storeOf } from '../../state/run/store-of.ts';
import { tabsIn } from './cluster-text.ts';
import { syntaxWarning } from './node-syntax.ts';
import { nginxProgram } from './programs.ts';
import { runAside } from './run-aside.ts';
import { nginxWarning } from './words.ts';

/** Resolves to a warning, or to undefined if nginx runs. */
export const tryNginx = async (text: string): Promise<string | undefined> =>
  syntaxWarning(tabsIn(text)) ??
  nginxWarning(await runAside(storeOf(document.body).runtimes.sandbox, nginxProgram(text)));
