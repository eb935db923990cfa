/** Runs an edited step's program in this process, and finds the later steps that the edit affects. */

import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { vi } from 'vitest';
import type { Cluster } from '#engine';
import { createClock } from '../../../src/browser/pictures/clock/clock.ts';
import { HEIGHT, WIDE } from '../../../src/browser/pictures/close-ups/close-up.ts';
import { buildFocusedScene } from '../../../src/browser/pictures/close-ups/focused-scene.ts';
import { buildScene, stopsOf } from '../../../src/browser/pictures/close-ups/scene.ts';
import { Caption, Drawing } from '../../../src/browser/pictures/close-ups/stage.tsx';
import { type FollowedEdit, followEdit as follow } from '../../../src/browser/state/run/follow-edit.ts';
import { Ticket } from '../../../src/browser/state/run/run-service.ts';
import { Runner } from '../../../src/browser/state/run/runner.ts';
import { type ContinueUntil, showOutcome } from '../../../src/explain/admission/startup/continue-cluster.ts';
import type { ProgramUsage } from '../../../src/explain/admission/startup/observe.ts';
import { cellsIn, withEdits } from '../../../src/generator/content/mdx/mdx-cells.ts';
import { type BookStep, bookSteps } from '../../../src/generator/content/steps.ts';
import { readCardText } from '../../../src/generator/programs/card-files.ts';
import { closeUpOf } from '../../../src/generator/stills/still-close-up.ts';
import { programOfText } from '../../../src/runtime/card-text.ts';
import type { CellRuntime } from '../../../src/runtime/protocol.ts';
import { CHUNK_LOADER } from '../../../src/runtime/sandbox/messages.ts';
import { type DrawnCloseUp, draw, runText, textOf } from '../../browser/pictures/close-ups/play.ts';
import { nodeStore } from '../../browser/state/run/node-sandbox.ts';

export type TextEdit = readonly [text: string, replacement: string];

const { sandbox } = nodeStore().store.runner;

/** A sandbox that can also run the programs of `withContinuation`. */
export const replays: CellRuntime = {
  ...sandbox,
  run(program, options) {
    // The Node.js sandbox can't load chunks, and turns views into text.
    const show = (value: object): void =>
      options.onMessage({
        type: 'output',
        output: { kind: 'view', view: { kind: 'object', value }, text: '' },
      });
    vi.stubGlobal(CHUNK_LOADER, async () => ({
      showOutcome: (cluster: Cluster, until: ContinueUntil, usage: ProgramUsage) =>
        showOutcome(cluster, until, usage, show),
    }));
    return sandbox.run(program, options);
  },
};

const runner = new Runner(async () => '', replays);

export const stepAt = (number: number): BookStep => bookSteps()[number - 1] as BookStep;

/** Returns the edits that a step's "Make this change" button applies. */
export const suggestedEditsOf = (step: number): readonly TextEdit[] =>
  cellsIn(stepAt(step).text).find(({ file }) => file.startsWith('steps/'))?.edits ?? [];

/** Adds a line to step 7's webhook, in which `nginx` is the Pod's container. */
export const inWebhook = (line: string): TextEdit => [
  "team: 'web' };",
  `team: 'web' };\nconst [nginx] = spec.containers;\n${line}`,
];

/** Returns the text of a step's card after some edits. */
export function editCard(step: number, ...edits: readonly TextEdit[]): string {
  const key = `steps/${stepAt(step).name}.ts`;
  return withEdits(key, readCardText(key), edits);
}

export const followEdit = (step: number, ...edits: readonly TextEdit[]): Promise<FollowedEdit | undefined> =>
  followText(step, editCard(step, ...edits));

async function followText(step: number, text: string, picked?: string): Promise<FollowedEdit | undefined> {
  const closeUp = await closeUpOf(stepAt(step).name);
  const original = readCardText(closeUp.program);
  const run = await runText(text);
  const edit = {
    step,
    program: programOfText(text, 'card.ts'),
    original: programOfText(original, 'card.ts'),
    run,
    subject: buildScene(closeUp, run, picked).subject ?? '',
    picked,
  };
  return follow(edit, runner, new Ticket());
}

export interface PageAnswer extends FollowedEdit {
  /** The row's buttons, such as "13: No node fits". */
  readonly row: readonly string[];
  readonly picture: DrawnCloseUp<unknown>;
}

/** Returns what a step's page shows when its card has this text. */
export async function readPage(step: number, text: string, picked?: string): Promise<PageAnswer> {
  const edit = await followText(step, text, picked);
  if (!edit) throw new Error('The edit has no Pod to follow.');
  return {
    ...edit,
    row: [...edit.earlier, ...edit.later].map(({ step, title }) => `${step}: ${title}`),
    picture: draw(await closeUpOf(stepAt(step).name), await runText(text), { program: text }),
  };
}

/** Draws the picture that a button of the row selects. */
export async function drawStep({ earlier, later, edited: { life } }: FollowedEdit, step: number) {
  const closeUp = await closeUpOf(stepAt(step).name);
  const scene = buildFocusedScene(
    closeUp,
    life.run,
    life.key,
    [...earlier, ...later].find((each) => each.step === step) ?? {},
  );
  const clock = createClock(stopsOf(closeUp, scene));
  const html = scene.facts
    ? renderToString(h(Drawing, { closeUp, scene, clock, width: WIDE, height: HEIGHT }))
    : '';
  const outlined = [...html.matchAll(/data-outlines="(.*?)"/g)].map(([, name]) => name);
  const caption = scene.stopped ?? textOf(renderToString(h(Caption, { closeUp, scene, clock })));
  return { html, outlined, caption };
}
