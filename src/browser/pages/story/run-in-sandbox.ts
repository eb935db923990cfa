/** Runs a story in the sandbox when there's no prebuilt result for it. This module is loaded on demand. */

import type { StoryResult } from '../../../explain/story/show.ts';
import { STORY } from '../../../runtime/assets.ts';
import {
  BOOK_RUN_TIMEOUT_MS,
  type CellError,
  exitCodes,
  type Output,
  type Program,
} from '../../../runtime/protocol.ts';
import { CHUNK_LOADER } from '../../../runtime/sandbox/messages.ts';
import { APPROVED } from '../../state/run/run.ts';
import { storeOf } from '../../state/run/store-of.ts';
import { type SwitchName, switchNames } from './examples.ts';
import type { Premise, ProgramError, StoryRunResult } from './story-store.ts';

/**
 * The extra time allowed for each character of a manifest. A slow computer parses 1 MB of YAML in about 5 s.
 */
const EXTRA_MS_PER_CHAR = 0.01;

/** Stops the last run, whose story nobody wants once there's a newer one. */
let lastRun: AbortController | undefined;

export async function runInSandbox(element: Element, premise: Premise): Promise<StoryRunResult> {
  const store = storeOf(element);
  const timeoutMs = BOOK_RUN_TIMEOUT_MS + (premise.input.manifest?.length ?? 0) * EXTRA_MS_PER_CHAR;
  await Promise.all([store.runtimes.load(STORY), store.runtimes.warmEngine()]);
  lastRun?.abort();
  const { signal } = (lastRun = new AbortController());
  const program = buildProgram(premise);
  const { outputs, exitCode } = await store.runner.run({
    program,
    purpose: 'page',
    origin: APPROVED,
    signal,
    timeoutMs,
  });
  const errors = outputs.flatMap((output) =>
    output.kind === 'error' ? [toProgramError(output.error, premise)] : [],
  );
  const storyResult = readStoryOutput(outputs);
  if (storyResult || errors.some(({ program }) => program)) return { output: storyResult, errors };
  const quote = errors[0]?.message;
  const isTimeout = exitCode === exitCodes.timedOut;
  const message = isTimeout
    ? `This run took more than ${Math.floor(timeoutMs / 1000)} seconds, so we stopped it. Try fewer replicas or fewer documents.`
    : "Couldn't run this story.";
  return { output: { problem: { message, quote: isTimeout ? undefined : quote } }, errors: [] };
}

/** Boots the sandbox and fetches the story's code, so that the first run answers sooner. */
export async function warmUp(element: Element): Promise<void> {
  const { runtimes } = storeOf(element);
  await Promise.all([runtimes.warm(), runtimes.load(STORY), runtimes.warmEngine()]);
}

/** Builds the program that runs the story. The input is embedded as JSON, so a manifest can't inject code. */
function buildProgram({ input, programs, interventions = [] }: Premise): Program {
  const on = switchNames.filter((name) => programs[name] !== undefined);
  const hasPlugin = on.includes('plugin');
  const code = hasPlugin ? [...on, 'weight: yours.weight'] : on;
  const main = [
    ...(hasPlugin ? ["import * as yours from './plugin.ts';"] : []),
    ...on.map((name) => `import { ${name} } from './${name}.ts';`),
    `const { showStory } = await ${CHUNK_LOADER}('${STORY}');`,
    `await showStory(${JSON.stringify(input)}, { interventions: ${JSON.stringify(interventions)}, ${code.join(', ')} });`,
  ];
  const readerFiles = Object.fromEntries(on.map((name) => [`${name}.ts`, programs[name] ?? '']));
  return { entry: 'main.js', files: { 'main.js': main.join('\n'), ...readerFiles } };
}

function readStoryOutput(outputs: readonly Output[]): StoryResult | undefined {
  const last = outputs.findLast((output) => output.kind === 'view');
  return last?.view.kind === 'object' ? (last.view.value as { told?: StoryResult }).told : undefined;
}

function toProgramError(
  { file, message, hint, line, column, readerCode, longerMs, failure }: CellError,
  { programs }: Premise,
): ProgramError {
  const isAbout = (name: SwitchName): boolean =>
    file === `${name}.ts` ||
    message.includes(`./${name}.ts`) ||
    (readerCode !== undefined && (programs[name]?.includes(readerCode) ?? false));
  const program = failure ? undefined : switchNames.find(isAbout);
  const place = file === `${program}.ts` && { line, column };
  const summary = longerMs ? 'took too long' : 'has an error';
  return { program, summary, message: hint ? `${message} ${hint}` : message, ...place };
}
