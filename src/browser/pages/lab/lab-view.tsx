/** Renders the Lab: the controls that start it, and, once it's running, its programs and a terminal. */

import { render, type VNode } from 'preact';
import { whileOpening } from '../../base/dom/opening.ts';
import { SafeAdvice } from '../../base/dom/reload-advice.tsx';
import { reloadIfSafe } from '../../base/dom/unsaved-edits.ts';
import { isolateByWorker, stopIsolating } from '../../widgets/offline/isolation.ts';
import { Programs, Shell } from './lab-panels.tsx';
import { LabSession } from './lab-session.ts';

export function showLab(element: HTMLElement): void {
  const session = new LabSession();
  render(<LabView session={session} playground={element.dataset['playground'] ?? ''} />, element);
  void whileOpening(session.checkIsolation());
}

function LabView({
  session,
  playground,
}: {
  readonly session: LabSession;
  readonly playground: string;
}): VNode {
  const [isolation, phase, lab] = [session.isolation.value, session.phase.value, session.lab.value];
  const isUnavailable =
    (isolation !== undefined && isolation.kind !== 'isolated') ||
    ['starting', 'late', 'failed', 'broken'].includes(phase);
  const needsReload = session.needsReload.value;
  const isClosed = !lab || phase === 'failed' || needsReload;
  return (
    <>
      {lab && <Programs session={session} />}
      <section class="stage" aria-label="Shell">
        <div class="top">
          <p data-part="status" aria-live="polite" aria-atomic="true">
            <SafeAdvice of={session.status.value} />
          </p>
          {isClosed && isolation?.kind === 'isolated' && isolation.byWorker && (
            <button
              type="button"
              class="plain-button if-saved"
              onClick={() => session.changeIsolation(stopIsolating)}
            >
              Remove the service worker
            </button>
          )}
          {isClosed && isolation?.kind === 'isolated' && (
            <button
              type="button"
              class={`main-button ${needsReload ? 'if-saved' : ''}`}
              disabled={phase !== 'closed' && phase !== 'failed' && !needsReload}
              onClick={() => (needsReload ? reloadIfSafe() : session.start())}
            >
              {needsReload ? 'Reload' : 'Start the Lab'}
            </button>
          )}
          {isolation?.kind === 'possible' && (
            <button
              type="button"
              class="main-button if-saved"
              onClick={() => session.changeIsolation(isolateByWorker)}
            >
              Add the headers with a service worker
            </button>
          )}
          {phase === 'broken' && (
            <button type="button" class="main-button" onClick={() => session.restart()}>
              Restart the Lab
            </button>
          )}
        </div>
        {isUnavailable && (
          <p data-part="instead">
            You can use <code>kubectl</code> and write programs in <a href={playground}>the Playground</a>{' '}
            instead. It doesn’t need a WebContainer.
          </p>
        )}
        {lab ? <Shell session={session} lab={lab} /> : <Suggestions />}
        {lab && (
          <p class="label">
            Try <code>kubectl run nginx --image nginx</code>, then <code>kubectl get pods</code>. To leave the
            terminal with the keyboard, press Escape, then Tab.
          </p>
        )}
      </section>
    </>
  );
}

const suggestions = [
  ['Create a Pod, and watch it start', 'kubectl run nginx --image nginx', 'kubectl get pods --watch'],
  ['Save it as a file', 'kubectl get pod nginx -o yaml > pod.yaml'],
  ['Install a package for your program', 'npm install lodash-es'],
];

/** Shows example commands in place of the terminal until the Lab has started. */
function Suggestions(): VNode {
  return (
    <div class="terminal">
      {suggestions.map(([purpose, ...commands]) => (
        <pre key={purpose}>
          <i># {purpose}</i>
          {commands.map((command) => `\n$ ${command}`)}
        </pre>
      ))}
    </div>
  );
}
