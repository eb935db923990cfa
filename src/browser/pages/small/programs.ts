/** Builds the programs that test a reader's cluster: the nginx test and the challenge checks. */
import type { ChallengeId } from '../../../../content/cells/small/challenges/texts.ts';
import { YOUR_CLUSTER } from '../../../explain/course.ts';
import { COURSE_FOLDER, toProgramFile } from '../../../explain/course-folder.ts';
import { type Files, programOfText } from '../../../runtime/card-text.ts';
import { needsNode } from '../../../runtime/needs-node.ts';
import type { Program } from '../../../runtime/protocol.ts';
import { withCommands } from '../../widgets/cluster/commands-text.ts';
import { FIRST_COMMAND } from './cluster-text.ts';

const sources = import.meta.glob<string>(
  [
    '/src/compact/*.ts',
    '/src/compact/driver/*.ts',
    '/content/cells/small/challenges/**/*.ts',
    '/content/cells/small/grading/*.ts',
    '!**/{*solution,near-miss-*}.ts',
  ],
  { query: '?raw', import: 'default', eager: true },
);

const book: Files = Object.fromEntries(
  Object.entries(sources)
    .filter(([path, text]) => !needsNode({ [path]: text }))
    .map(([path, text]) => toProgramFile(path.slice(1), text)),
);

export const CLUSTER_DRIVER = `${COURSE_FOLDER}/driver/your-cluster.ts`;

const filesWith = (text: string): Files => ({
  ...book,
  ...programOfText(text, `content/cells/${YOUR_CLUSTER.firstFile}`).files,
});

/** Builds a program that runs only `kubectl run nginx` on the cluster whose files are in `text`. */
export const buildNginxProgram = (text: string): Program => ({
  files: filesWith(withCommands(text, [FIRST_COMMAND])),
  entry: CLUSTER_DRIVER,
});

export function buildChallengeProgram(text: string, id: ChallengeId): Program {
  const entry = `${COURSE_FOLDER}/challenges/run.ts`;
  const code = `import { checkChallenge } from './check-challenge.ts';\nawait checkChallenge('${id}');`;
  return { files: { ...filesWith(text), [entry]: code }, entry };
}
