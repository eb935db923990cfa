/** The book's text of "Your cluster", and the programs that try out a reader's. */
import type { ChallengeId } from '../../../../content/cells/small/challenges/texts.ts';
import { YOUR_CLUSTER } from '../../../explain/course.ts';
import { type Files, programOfText } from '../../../runtime/card-text.ts';
import type { Program } from '../../../runtime/protocol.ts';
import { fileNameOf } from '../../widgets/cell/source.ts';
import { FIRST_COMMAND, withCommands, withTabs } from './cluster-text.ts';

const FOLDER = 'content/cells/small';
const TABS = ['admission.ts', 'update.ts', 'schedule.ts', 'reconcile.ts', 'custom.ts', 'controller/web.yaml'];

const sources = import.meta.glob<string>(
  [
    '../../../../content/cells/small/*.ts',
    '../../../../content/cells/small/{driver,challenges}/**/*.ts',
    '../../../../content/cells/small/controller/web.yaml',
    '!**/{*solution,near-miss-*}.ts',
  ],
  { query: '?raw', import: 'default', eager: true },
);

const book: Files = Object.fromEntries(
  Object.entries(sources).map(([path, text]) => [
    path.slice(path.indexOf(FOLDER)),
    text.replaceAll('\r\n', '\n').trimEnd(),
  ]),
);

export const CLUSTER_DRIVER = `${FOLDER}/driver/your-cluster.ts`;

export const bookCluster: string = withCommands(
  withTabs('', Object.fromEntries(TABS.map((path) => [fileNameOf(path), book[`${FOLDER}/${path}`] ?? '']))),
  [FIRST_COMMAND],
);

const filesWith = (text: string): Files => ({
  ...book,
  ...programOfText(text, `content/cells/${YOUR_CLUSTER.firstFile}`).files,
});

/** Runs plain nginx on the cluster in this text. */
export const nginxProgram = (text: string): Program => ({
  files: filesWith(withCommands(text, [FIRST_COMMAND])),
  entry: CLUSTER_DRIVER,
});

export function checkProgram(text: string, id: ChallengeId): Program {
  const entry = `${FOLDER}/challenges/run.ts`;
  const code = `import { checkChallenge } from './check.ts';\nawait checkChallenge('${id}');`;
  return { files: { ...filesWith(text), [entry]: code }, entry };
}
