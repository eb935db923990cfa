/** The button that checks StackBlitz's service, each check's result, and the text for a bug report. */
import { render, type VNode } from 'preact';
import { useState } from 'preact/hooks';
import { createAssetLoader } from '../../../runtime/assets.ts';
import type { Program } from '../../../runtime/protocol.ts';
import { fromFileMessage } from '../../../runtime/webcontainer/boot-messages.ts';
import { webContainerKey } from '../../../runtime/webcontainer/webcontainer-key.ts';
import { copyText } from '../../base/dom/copy-text.ts';
import { runtimeFolder, runtimeHash } from '../../state/run/runtime-folder.ts';
import { createServiceChecks } from './checks.ts';
import { type CheckResult, formatCheckReport, runChecks } from './results.ts';

const marks = { waiting: '○', running: '…', works: '✓', fails: '✗', skipped: '–' } as const;

export function showServiceCheck(element: HTMLElement): void {
  const fromFile = <p>{fromFileMessage} To run the checks, open this page on your published site.</p>;
  const lastChapter: Program = JSON.parse(element.dataset['lastChapter'] ?? '');
  render(location.protocol === 'file:' ? fromFile : <ServiceCheck lastChapter={lastChapter} />, element);
}

function ServiceCheck({ lastChapter }: { readonly lastChapter: Program }): VNode {
  const [stop] = useState(() => new AbortController());
  const [results, setResults] = useState<readonly CheckResult[]>([]);
  const count = (state: CheckResult['state']): number =>
    results.filter((each) => each.state === state).length;
  const running = results.find(({ state }) => state === 'running');
  const isDone = results.length > 0 && !running;
  // A page can only boot one WebContainer, so a second try needs a new page.
  const [label, press] = running
    ? ['Stop', () => stop.abort()]
    : isDone
      ? ['Start over', () => location.reload()]
      : [
          'Run the checks',
          () =>
            runChecks(
              createServiceChecks(createAssetLoader(runtimeFolder), lastChapter),
              stop.signal,
              setResults,
            ),
        ];
  return (
    <>
      <p class="go">
        <button type="button" onClick={press}>
          {label}
        </button>
        <span aria-live="polite" aria-atomic="true">
          {running && `Checking: ${running.name}`}
          {isDone && `${count('works')} of ${results.length} checks passed.`}
        </span>
      </p>
      <ol role="list">
        {results.map((result) => (
          <ResultItem key={result.name} result={result} />
        ))}
      </ol>
      {isDone && <Report results={results} />}
    </>
  );
}

function ResultItem({ result }: { readonly result: CheckResult }): VNode {
  return (
    <li data-state={result.state}>
      <span role="img" aria-label={result.state}>
        {marks[result.state]}
      </span>
      <div>
        {result.name}
        {result.state === 'works' && result.seen && <p class="seen">{result.seen}</p>}
        {result.state === 'fails' && (
          <>
            <p>{result.failure}</p>
            <p>
              <strong>What to do:</strong> {result.advice}
            </p>
          </>
        )}
      </div>
    </li>
  );
}

function Report({ results }: { readonly results: readonly CheckResult[] }): VNode {
  const [copyStatus, setCopyStatus] = useState('');
  const text = formatCheckReport(
    results,
    `Checked on ${new Date().toISOString().slice(0, 10)} at ${new URL('..', location.href)}, ${webContainerKey ? 'with' : 'without'} a key, runtime ${runtimeHash}, in ${navigator.userAgent}.`,
  );
  const copy = async (): Promise<void> =>
    setCopyStatus(
      (await copyText(text)) ? 'Copied the text below.' : 'Couldn’t copy. Select the text below instead.',
    );
  return (
    <>
      <p class="go">
        <button type="button" onClick={copy}>
          Copy the result
        </button>
        <span aria-live="polite" aria-atomic="true">
          {copyStatus}
        </span>
      </p>
      <pre data-part="report">{text}</pre>
    </>
  );
}
