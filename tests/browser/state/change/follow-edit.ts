/** Runs an edited step's program in this process, and finds the later steps that the edit affects. */
import { vi } from 'vitest';
import type { Cluster } from '#engine';
import { buildScene } from '../../../../src/browser/pictures/close-ups/scene.ts';
import { EditFollower, type FollowedEdit } from '../../../../src/browser/state/run/edit-follower.ts';
import { readCardText } from '../../../../src/build/book/card-files.ts';
import { cellsIn, withEdits } from '../../../../src/build/book/mdx-cells.ts';
import { type BookStep, bookSteps } from '../../../../src/build/book/steps.ts';
import { closeUpOf } from '../../../../src/build/book/still-close-up.ts';
import {
  type ContinueUntil,
  continueCluster,
} from '../../../../src/explain/admission/startup/continue-cluster.ts';
import { programOfText } from '../../../../src/runtime/card-text.ts';
import { CHUNK_LOADER } from '../../../../src/runtime/sandbox/messages.ts';
import { runText } from '../../pictures/close-ups/play.ts';
import { nodeStore } from '../run/node-sandbox.ts';

export type TextEdit = readonly [text: string, replacement: string];

const { sandbox } = nodeStore().store.runtimes;

const follower = new EditFollower({
  ...sandbox,
  run(program, options) {
    // Stub the lazily loaded `showOutcome`: the Node.js sandbox can't load chunks, and turns views into text.
    const showOutcome = async (cluster: Cluster, until: ContinueUntil): Promise<void> => {
      const value = { outcome: await continueCluster(cluster, until) };
      options.onMessage({
        type: 'output',
        output: { kind: 'view', view: { kind: 'object', value }, text: '' },
      });
    };
    vi.stubGlobal(CHUNK_LOADER, async () => ({ showOutcome }));
    return sandbox.run(program, options);
  },
});

export const stepAt = (number: number): BookStep => bookSteps()[number - 1] as BookStep;

/** Returns the edits that a step's "Make this change" button applies. */
export const suggestedEditsOf = (step: number): readonly TextEdit[] =>
  cellsIn(stepAt(step).text).find(({ file }) => file.startsWith('steps/'))?.edits ?? [];

/** Adds a line to step 7's webhook, in which `nginx` is the Pod's container. */
export const inWebhook = (line: string): TextEdit => [
  "team: 'web' };",
  `team: 'web' };\nconst [nginx] = spec.containers;\n${line}`,
];

export async function followEdit(
  step: number,
  ...edits: readonly TextEdit[]
): Promise<FollowedEdit | undefined> {
  const closeUp = await closeUpOf(stepAt(step).name);
  const original = readCardText(closeUp.program);
  const text = withEdits(closeUp.program, original, edits);
  const run = await runText(text);
  return follower.follow({
    step,
    program: programOfText(text, 'card.ts'),
    original: programOfText(original, 'card.ts'),
    run,
    subject: buildScene(closeUp, run).subject ?? '',
  });
}
