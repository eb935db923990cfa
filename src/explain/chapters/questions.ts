/** Prepares the commands that only read, so that they answer at a moment of a chapter's run. */
import type { ChapterLog, Question } from '../../compact/chapters/chapter-log.ts';
import type { Pod } from '../../compact/cluster/objects.ts';
import type { Program } from '../../runtime/protocol.ts';
import { clusterAt, eventsOfType } from './cluster-at.ts';
import { CHAPTERS_FOLDER } from './program.ts';

/** Flags can come before the verb, as in `kubectl -n default get pods`. */
const READS =
  /^((kubectl|k)\s+)?(-\S+\s+(\S+\s+)??)*(get|describe|logs|events|explain|top|version|api-\w+|help|curl)(\s|$)|\s(-h|--help)$/;

export const onlyReads = (line: string): boolean => READS.test(line);

/** @param moment by default, the end of the run */
export function buildQuestion(line: string, log: ChapterLog, moment?: number): Question {
  const cluster = clusterAt(log, moment);
  // A sandbox can outlive its Pod, so look at all that was ever stored.
  const stored = new Map(eventsOfType(cluster, 'stored').map(({ object }) => [object.metadata.name, object]));
  const sandboxes = [...cluster.runtimes].flatMap(([node, contents]) =>
    contents.sandboxes.map(({ pod: name, address, container: state, restarts }) => {
      const pod = stored.get(name) as Pod;
      return { node, pod, address, ...(state && { container: { pod, state, restarts } }) };
    }),
  );
  return { line, objects: [...cluster.nodes.values(), ...cluster.pods.values()], sandboxes };
}

/** Turns a chapter's program into one whose log has the answers. They're embedded as JSON, so they can't run as code. */
export function withQuestions({ files }: Program, questions: readonly Question[]): Program {
  const entry = `${CHAPTERS_FOLDER}/questions.ts`;
  const main = `import { answerQuestions } from './compact/chapters/driver.ts';
await answerQuestions(${JSON.stringify(questions)});`;
  return { files: { ...files, [entry]: main }, entry };
}
