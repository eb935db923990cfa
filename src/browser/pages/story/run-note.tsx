/** The part of a scene's text that depends on the reader's run: what happened, or why the run stops here. */
import type { ComponentChildren } from 'preact';
import type { Story, StoryScene } from '../../../explain/story/story.ts';
import type { StoryVerdict } from '../../../explain/story/verdict.ts';
import { TextWithCode } from '../../base/code/text-with-code.tsx';
import { exampleOf, plainPod } from './examples.ts';
import { openManifest } from './first-screen.tsx';
import { Invitation } from './invitation.tsx';
import type { PageProps } from './page.ts';
import { ProblemNote } from './problem-note.tsx';
import { ProgramSwitch } from './program-switch.tsx';
import { describeFailure, describeScene } from './words/describe-run.ts';
import { describePicture } from './words/descriptions.ts';

const PRINTED_LINES = 4;
const OUTCOMES = { created: 'stored', rejected: 'rejected', unknown: 'unknown kind' } as const;

export function RunNote({ page, id }: PageProps & { readonly id: string }): ComponentChildren {
  const { storyStore } = page;
  const story = storyStore.story.value;
  const scene = story.scenes.find((each) => each.id === id && each.state !== 'unreached');
  if (!scene) return null;
  const verdict = scene.state === 'stuck' ? story.verdict : undefined;
  const printed = readKubectlOutput(story, scene);
  const description = verdict ? '' : describeScene(story, scene);
  return (
    <>
      <p class="visually-hidden">The picture: {describePicture(story, scene)}</p>
      <div class="run" data-tone={verdict && 'bad'}>
        {verdict && <Stuck page={page} verdict={verdict} />}
        {description && (
          <p>
            <TextWithCode of={description} />
          </p>
        )}
        {printed && (
          <pre class="printed" tabIndex={0}>
            {printed}
          </pre>
        )}
        {scene.kind === 'send' && <Documents page={page} />}
      </div>
      <Invitation page={page} id={id} />
      {scene.kind === 'check' && <ProgramSwitch page={page} name="webhook" />}
      {scene.kind === 'schedule' && <ProgramSwitch page={page} name="plugin" />}
      {storyStore.scene.value === id && !page.dialog.value && (
        <ProblemNote problem={storyStore.problem.value} />
      )}
    </>
  );
}

function readKubectlOutput(
  { printed, table, documents, followed }: Story,
  { kind, state }: StoryScene,
): string | undefined {
  if (table && (kind === 'report' || (state === 'stuck' && kind !== 'request'))) return table;
  if (kind !== 'store') return undefined;
  const { kind: followedKind = '', name } = documents[followed] ?? {};
  const lines = printed.text.split('\n');
  if (lines.length <= PRINTED_LINES && printed.exitCode === 0) return printed.text;
  const followedLine = lines.find(
    (line) => line.startsWith(followedKind.toLowerCase()) && line.includes(`/${name} `),
  );
  return followedLine && `${followedLine}\n…`;
}

function Stuck({ page, verdict }: PageProps & { readonly verdict: StoryVerdict }): ComponentChildren {
  const { storyStore } = page;
  const { input } = storyStore.premise.value;
  const fixLabel = verdict.obstacle !== 'rejection' && exampleOf(input)?.fixLabel;
  return (
    <>
      <p>
        <b>{describeFailure(verdict).replace("'", '’')}</b>
      </p>
      {verdict.quote && <pre>{verdict.quote}</pre>}
      <p>
        <TextWithCode of={`${verdict.text} ${verdict.fixes[0] ?? ''}`} />
      </p>
      <p class="actions">
        {fixLabel && (
          <button
            type="button"
            class="main-button"
            onClick={() => storyStore.rerun({ input: plainPod.input })}
          >
            {fixLabel}
          </button>
        )}
        {input.manifest !== undefined && !exampleOf(input) && (
          <button type="button" onClick={() => openManifest(page, input.manifest)}>
            Edit your YAML
          </button>
        )}
      </p>
    </>
  );
}

/**
 * Shows the story's notes, and lists the manifest's documents with their outcomes, so the reader can pick one
 * to follow.
 */
function Documents({ page: { storyStore } }: PageProps): ComponentChildren {
  const { documents, followed, notes } = storyStore.story.value;
  const failed = documents.filter(({ outcome }) => outcome !== 'created').length;
  const follow = (index: number) =>
    storyStore.rerun({ input: { ...storyStore.premise.peek().input, follow: index } });
  return (
    <>
      {notes.length > 0 && (
        <p>
          <TextWithCode of={notes.join(' ')} />
        </p>
      )}
      {documents.length > 1 && (
        <details open={documents.length <= 4}>
          <summary>
            {documents.length - failed} stored{failed > 0 && `, ${failed} not`}. Pick one to follow.
          </summary>
          <ul class="documents">
            {documents.map(({ kind, name, outcome, message }, index) => (
              <li key={index}>
                <button
                  type="button"
                  aria-pressed={index === followed}
                  title={message}
                  onClick={() => follow(index)}
                >
                  <span>
                    {kind} <code>{name}</code>
                  </span>
                  <span data-tone={outcome === 'created' ? 'good' : 'bad'}>{OUTCOMES[outcome]}</span>
                </button>
              </li>
            ))}
          </ul>
        </details>
      )}
    </>
  );
}
