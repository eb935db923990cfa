/**
 * The download panel for the reader's cluster. It lists where each file came from, tests that the cluster can
 * run nginx, and downloads those files as a zip.
 */
import { render, type VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { createAssetLoader } from '../../../runtime/assets.ts';
import { importParser } from '../../../runtime/load-parser.ts';
import { downloadAs } from '../../base/dom/download.ts';
import { waitUntilReading } from '../../base/dom/first-interaction.ts';
import { load, loadForAction, preload } from '../../base/loading/load.ts';
import { runtimeFolder } from '../../state/run/runtime-folder.ts';
import { pageWork } from '../../state/saved-work/page-work.ts';
import { withCommands } from '../../widgets/cluster/commands-text.ts';
import { findTabsWithOfferedAnswers, type TabSources, tabOriginOf } from './answers.ts';
import { bookCluster } from './book-cluster.ts';
import { tabsIn } from './cluster-text.ts';
import { ClusterWork, mayHaveIsolatedStorage, whenWorkChanges } from './cluster-work.ts';

interface Props {
  /** The cluster's files as one text. It must be code that the reader has written or chosen to run. */
  readonly text: string;
  readonly sources: TabSources;
  /** Whether the text came from a link or a classroom submission. */
  readonly isForeign?: boolean;
  /** Whether code from a link, a handout or a file was left out, because the reader hasn't run it yet. */
  readonly omitsUntrustedCode: boolean;
  /** The reason why this page can't read the reader's work, if it can't. */
  readonly storageError?: string | undefined;
  /** The tabs that get a "Use my latest answer" button. */
  readonly offered: readonly string[];
  onImportAnswer(tab: string): void;
}

const labels = {
  book: 'The book’s',
  answer: 'Your answer',
  edited: 'Edited in “Your cluster”',
} as const;

export const loadZip = () => import('./zip.ts');

export function Download({
  text,
  sources,
  isForeign,
  omitsUntrustedCode,
  storageError,
  offered,
  onImportAnswer,
}: Props): VNode {
  const trial = useNginxTrial(withCommands(text, []));
  // Only include the known tabs. A link could add other files, such as a serve.ts, which the page never runs.
  const tabs = Object.fromEntries(Object.entries(tabsIn(text)).filter(([name]) => name in sources.book));
  const save = async (): Promise<void> => {
    const loaded = await loadForAction('the download', () =>
      Promise.all([loadZip(), importParser(createAssetLoader(runtimeFolder))]),
    );
    if (!loaded) return;
    const [{ createClusterZip }, { compileForNode }] = loaded;
    const zip = createClusterZip(compileForNode(tabs));
    downloadAs(new Blob([zip], { type: 'application/zip' }), 'control-plane.zip');
  };
  return (
    <>
      <div aria-live="polite" aria-atomic="true">
        {trial?.warning && <p class="warning">{trial.warning}</p>}
        {storageError && (
          <p class="warning">
            {storageError}, so this download has the book’s files. To get yours, press Download on the page
            “Your cluster”.
          </p>
        )}
        {omitsUntrustedCode && (
          <p>Code from a link, a handout or a file is left out until you run it in “Your cluster”.</p>
        )}
      </div>
      <ul role="list">
        {Object.keys(tabs).map((tab) => {
          const owner = tabOriginOf(text, tab, sources);
          return (
            <li key={tab}>
              <code>{tab}</code>{' '}
              <span data-own={owner === 'book' ? undefined : ''}>
                {isForeign && owner === 'edited' ? 'Someone else’s' : labels[owner]}
              </span>
              {offered.includes(tab) && (
                <button type="button" class="plain-button" onClick={() => onImportAnswer(tab)}>
                  Use my latest answer
                </button>
              )}
            </li>
          );
        })}
        <li>
          <i>The other files</i> <span>The book’s</span>
        </li>
      </ul>
      <button type="button" class="main-button" disabled={!trial} onClick={save}>
        {trial ? 'Download control-plane.zip' : 'Trying nginx on it…'}
      </button>
    </>
  );
}

/**
 * Tests whether the cluster in `text` runs nginx, and caches the result. Returns undefined until the test
 * ends.
 */
function useNginxTrial(text: string): { readonly warning?: string | undefined } | undefined {
  const [warnings, setWarnings] = useState(
    () => new Map<string, string | undefined>([[withCommands(bookCluster, []), undefined]]),
  );
  useEffect(() => {
    if (warnings.has(text)) return;
    void load('the download', () => import('./try-nginx.ts'))
      .then(({ tryNginx }) => tryNginx(text))
      .then((warning) => setWarnings((known) => new Map(known).set(text, warning)));
  }, [text]);
  return warnings.has(text) ? { warning: warnings.get(text) } : undefined;
}

/**
 * Renders the download panel from the reader's saved work, on a page that doesn't have the cluster's card.
 */
export async function offerDownload(box: HTMLElement): Promise<void> {
  const saved = pageWork();
  const work = new ClusterWork(saved, bookCluster);
  await work.load();
  whenWorkChanges(saved, () => work.load());
  const perPage = mayHaveIsolatedStorage()
    ? 'Opened from a file, Firefox doesn’t let this page read your work on the others'
    : undefined;
  const SavedDownload = (): VNode => (
    <Download
      text={work.trustedText}
      sources={work.sources}
      omitsUntrustedCode={work.hasWaitingCode}
      storageError={saved.saveError ? 'This page can’t read your saved work' : perPage}
      offered={findTabsWithOfferedAnswers(work.trustedText, work.sources)}
      onImportAnswer={(tab) => void work.importAnswer(tab)}
    />
  );
  box.replaceChildren();
  render(<SavedDownload />, box);
  void waitUntilReading().then(() => preload(loadZip));
}
