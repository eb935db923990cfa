/** Runs a story that the build hasn't run. This file loads when a reader first asks for one. */

import type { Told } from '../../../explain/story/show.ts';
import { STORY } from '../../../runtime/assets.ts';
import {
  BOOK_RUN_TIMEOUT_MS,
  type CellError,
  exitCodes,
  type Output,
  type Program,
} from '../../../runtime/protocol.ts';
import { CHUNK_LOADER } from '../../../runtime/sandbox/messages.ts';
import { storeOf } from '../../state/run/store-of.ts';
import { type SwitchName, switchNames } from './examples.ts';
import type { Premise, ProgramError, Result } from './telling.ts';

/** Reading YAML takes a slow computer about five seconds for each megabyte. */
const EXTRA_MS_PER_CHAR = 0.01;

export async function runInSandbox(element: Element, premise: Premise): Promise<Result> {
  const store = storeOf(element);
  const timeoutMs = BOOK_RUN_TIMEOUT_MS + (premise.input.manifest?.length ?? 0) * EXTRA_MS_PER_CHAR;
  await Promise.all([store.runtimes.load(STORY), store.runtimes.warmEngine()]);
  const { outputs, exitCode } = await store.start({
    program: programOf(premise),
    trigger: 'page',
    title: 'the story',
    runtime: store.runtimes.sandbox,
    timeoutMs,
  });
  const errors = outputs.flatMap((output) =>
    output.kind === 'error' ? [errorOf(output.error, premise)] : [],
  );
  const told = toldIn(outputs);
  if (told || errors.some(({ program }) => program)) return { told, errors };
  const quote = errors[0]?.message;
  const isTimeout = exitCode === exitCodes.timedOut;
  const message = isTimeout
    ? `This run took more than ${Math.floor(timeoutMs / 1000)} seconds, so we stopped it. Try fewer replicas or fewer documents.`
    : "Couldn't run this story.";
  return { told: { problem: { message, quote: isTimeout ? undefined : quote } }, errors: [] };
}

/** Boots the sandbox and fetches the story's code, so that the first run answers sooner. */
export async function warmUp(element: Element): Promise<void> {
  const { runtimes } = storeOf(element);
  await Promise.all([
    runtimes.sandbox.boot(new AbortController().signal),
    runtimes.load(STORY),
    runtimes.warmEngine(),
  ]);
}

/** The input is in the program as JSON, so a manifest stays data. */
function programOf({ input, programs, interventions = [] }: Premise): Program {
  const on = switchNames.filter((name) => programs[name] !== undefined);
  const hasPlugin = on.includes('plugin');
  const code = hasPlugin ? [...on, 'weight: yours.weight'] : on;
  const main = [
    ...(hasPlugin ? ["import * as yours from './plugin.ts';"] : []),
    ...on.map((name) => `import { ${name} } from './${name}.ts';`),
    `const { showStory } = await ${CHUNK_LOADER}('${STORY}');`,
    `await showStory(${JSON.stringify(input)}, { interventions: ${JSON.stringify(interventions)}, ${code.join(', ')} });`,
  ];
  const own = Object.fromEntries(on.map((name) => [`${name}.ts`, programs[name] ?? '']));
  return { entry: 'main.js', files: { 'main.js': main.join('\n'), ...own } };
}

function toldIn(outputs: readonly Output[]): Told | undefined {
  const last = outputs.findLast((output) => output.kind === 'view');
  return last?.view.kind === 'object' ? (last.view.value as { told?: Told }).told : undefined;
}

function errorOf(
  { file, message, hint, line, column, readerCode, longerMs }: CellError,
  { programs }: Premise,
): ProgramError {
  const isAbout = (name: SwitchName): boolean =>
    file === `${name}.ts` ||
    message.includes(`./${name}.ts`) ||
    (readerCode !== undefined && (programs[name]?.includes(readerCode) ?? false));
  const program = switchNames.find(isAbout);
  const place = file === `${program}.ts` && { line, column };
  const trouble = longerMs ? 'took too long' : 'has an error';
  return { program, trouble, message: hint ? `${message} ${hint}` : message, ...place };
}
