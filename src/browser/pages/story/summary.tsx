/**
 * Summarizes what happened to a pasted manifest, above the story's first scene. This module is loaded on
 * demand.
 */
import './summary.css';
import type { ComponentChildren } from 'preact';
import { useEffect } from 'preact/hooks';
import type { SummaryLine } from '../../../explain/story/summary.ts';
import { TextWithCode } from '../../base/code/text-with-code.tsx';
import { hasStoragePerPage } from '../../base/dom/storage-per-page.ts';
import { saveRehearsalManifest, WITHOUT_MANIFEST } from '../../state/saved-work/rehearsed-manifest.ts';
import { attachManifestToLink } from '../../state/terminal/playground-manifest.ts';
import { exampleOf } from './examples.ts';
import { openManifest } from './first-screen.tsx';
import type { PageProps } from './page.ts';

/** If there are more healthy workloads than this, their list is collapsed. */
const HEALTHY_SHOWN_MAX = 4;
const REHEARSAL_PAGE = /\/rehearsal\/(?:index\.html)?$/;

export function ManifestSummary({ page }: PageProps): ComponentChildren {
  const { storyStore } = page;
  const { summary } = storyStore.story.value;
  const { input } = storyStore.premise.value;
  const rehearsal = document.querySelector<HTMLAnchorElement>('a[data-rehearsal]')?.href ?? '';
  const text = exampleOf(input) ? undefined : input.manifest;
  useEffect(() => {
    if (!summary || text === undefined) return;
    const passManifestToLinkedPage = ({ target }: Event): void => {
      const link = target instanceof Element && target.closest('a');
      if (link instanceof HTMLAnchorElement && /\/playground\/(?:index\.html)?$/.test(link.pathname))
        attachManifestToLink(link, { text, ...summary.cluster });
      if (!(link instanceof HTMLAnchorElement && REHEARSAL_PAGE.test(link.pathname))) return;
      if (hasStoragePerPage()) link.hash ||= WITHOUT_MANIFEST;
      else saveRehearsalManifest(text);
    };
    addEventListener('click', passManifestToLinkedPage);
    return () => removeEventListener('click', passManifestToLinkedPage);
  }, [summary]);
  if (!summary || text === undefined) return null;

  const { results, warnings, mismatches, assumptions } = summary;
  const { without = [] } = (storyStore.pending.value ?? storyStore.premise.value).input;
  const toggle = (id: string): void => {
    const rest = without.filter((each) => each !== id);
    void storyStore.rerun({ input: { ...input, without: without.includes(id) ? rest : [...rest, id] } });
  };
  const healthy = results.filter(({ isWell }) => isWell);
  const folded = healthy.length > HEALTHY_SHOWN_MAX ? healthy : [];
  const renderResults = (shown: typeof results): ComponentChildren => (
    <ul>
      {shown.map((result, index) => (
        <li key={index} data-tone={result.isWell ? 'good' : 'bad'}>
          <b>
            <TextWithCode of={result.subject} />:
          </b>{' '}
          <TextWithCode of={result.text} /> <JumpButtons page={page} of={result} />
        </li>
      ))}
    </ul>
  );
  const renderList = (title: string, lines: readonly SummaryLine[]): ComponentChildren =>
    lines.length > 0 && (
      <>
        <h3>{title}</h3>
        <ul>
          {lines.map((line, index) => (
            <li key={index} data-tone="reader">
              <TextWithCode of={line.text} /> <JumpButtons page={page} of={line} />
            </li>
          ))}
        </ul>
      </>
    );
  return (
    <div class="summary" aria-busy={storyStore.pending.value !== undefined}>
      <h2>What happened to your manifest</h2>
      <div aria-live="polite">
        {results.length === 0 && <p>Nothing in it makes Pods on this cluster.</p>}
        {renderResults(results.filter((result) => !folded.includes(result)))}
        {folded.length > 0 && (
          <details data-tone="good">
            <summary>
              {folded.length === results.length ? 'All' : 'The other'} {folded.length} workloads got to their
              end.
            </summary>
            {renderResults(folded)}
          </details>
        )}
      </div>
      {renderList('kubectl’s warnings', warnings)}
      {renderList('References that don’t match', mismatches)}
      {assumptions.length > 0 && (
        <fieldset>
          <legend>
            <h3>What we assumed about your cluster</h3> Clear a box to run it without that.
          </legend>
          {assumptions.map((assumption) => (
            <p key={assumption.id}>
              <label>
                <input
                  type="checkbox"
                  checked={!without.includes(assumption.id)}
                  onChange={() => toggle(assumption.id)}
                />
                <TextWithCode of={assumption.text} />
              </label>{' '}
              <JumpButtons page={page} of={assumption} />
            </p>
          ))}
        </fieldset>
      )}
      <p class="actions">
        <a class="main-button" href={rehearsal}>
          Open the rehearsal
        </a>
        <a href={rehearsal.replace(/rehearsal(?=\/[^/]*$)/, 'playground')}>Open the Playground</a>
        <button type="button" onClick={() => openManifest(page, text)}>
          Edit your YAML
        </button>
        <span aria-live="polite" aria-atomic="true">
          {storyStore.pending.value && 'Running…'}
        </span>
      </p>
    </div>
  );
}

/** Renders the buttons that jump from a line of the summary to its scene, and to its line in the YAML. */
function JumpButtons({
  page,
  of: { scene, line },
}: PageProps & { readonly of: SummaryLine }): ComponentChildren {
  const { storyStore } = page;
  const { input } = storyStore.premise.value;
  const show = async ({ follow, id }: NonNullable<typeof scene>): Promise<void> => {
    if (
      follow === storyStore.story.peek().followed ||
      (await storyStore.rerun({ input: { ...input, follow } }))
    )
      page.goTo(id, true);
  };
  const edit = (): void => {
    page.line.value = line;
    openManifest(page, input.manifest);
  };
  return (
    <span class="ways">
      {scene && (
        <button type="button" class="link" onClick={() => show(scene)}>
          Show me
        </button>
      )}
      {line && (
        <button type="button" class="link" onClick={edit}>
          Line {line}
        </button>
      )}
    </span>
  );
}
