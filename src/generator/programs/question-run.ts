/** Runs a chapter question's commands, so that the page quotes what they really print. */
import { joinFiles } from '../../runtime/card-text.ts';
import type { PrintedCommand } from '../../workshop/agenda/catalog.ts';
import type { ChapterQuestion, QuestionLine } from '../content/chapter-questions.ts';
import { readText } from '../content/read-text.ts';
import { prerender } from './prerender.ts';

const PROGRAM = 'content/questions/run.ts';

const inputOf = (line: QuestionLine): string | object =>
  typeof line === 'object' && 'run' in line ? line.run : line;

/**
 * Runs a question's commands and returns their output. Throws if one fails unexpectedly or lacks its `shows`
 * text.
 */
export async function runQuestion(
  question: ChapterQuestion,
): Promise<Record<'commands' | 'proof', PrintedCommand[]>> {
  const { key, manifests, setup, commands, proof } = question;
  const lines = [...setup, ...commands, ...proof];
  const others = { 'question.yaml': JSON.stringify({ manifests, lines: lines.map(inputOf) }) };
  const { outputs } = await prerender(PROGRAM, { text: joinFiles({ first: readText(PROGRAM), others }) });
  const results = outputs.flatMap((output) => (output.kind === 'view' ? [output.text] : []));
  const printed = lines.map((line, index): PrintedCommand[] => {
    const command = inputOf(line);
    if (typeof command !== 'string') return [];
    const { output, exitCode } = JSON.parse(results[index] ?? '') as { output: string; exitCode: number };
    const shows = typeof line === 'object' && 'shows' in line ? line.shows : undefined;
    if (shows ? !output.replace(/\s+/g, ' ').includes(shows) : exitCode !== 0)
      throw new Error(
        `${key}: ${command} should ${shows ? `show "${shows}"` : 'succeed'}, but printed:\n${output}`,
      );
    return [{ command, output: output.trimEnd() }];
  });
  return {
    commands: printed.slice(setup.length, -proof.length).flat(),
    proof: printed.slice(-proof.length).flat(),
  };
}
