/** The Lab: first what it needs to start, and then its programs and a terminal. */
import { render, type VNode } from 'preact';
import { isolateByWorker, stopIsolating } from '../../widgets/offline/isolation.ts';
import { Bench } from './bench.tsx';
import { LabSession } from './lab-session.ts';

export function showLab(element: HTMLElement): void {
  const session = new LabSession();
  render(<LabView session={session} playground={element.dataset['playground'] ?? ''} />, element);
  void session.checkIsolation();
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
  return (
    <>
      {(!lab || phase === 'failed') && (
        <div class="gate">
          {isolation?.kind === 'isolated' && (
            <button
              type="button"
              disabled={phase !== 'closed' && phase !== 'failed'}
              onClick={() => session.start()}
            >
              Start the Lab
            </button>
          )}
          {isolation?.kind === 'possible' && (
            <button type="button" onClick={() => session.changeIsolation(isolateByWorker)}>
              Add the headers with a service worker
            </button>
          )}
          {isolation?.kind === 'isolated' && isolation.byWorker && (
            <button type="button" onClick={() => session.changeIsolation(stopIsolating)}>
              Remove the service worker
            </button>
          )}
        </div>
      )}
      <p data-part="status" role="status">
        {session.status}
      </p>
      {isUnavailable && (
        <p data-part="instead">
          You can use <code>kubectl</code> and write programs in <a href={playground}>the Playground</a>{' '}
          instead. It doesn’t need a WebContainer.
        </p>
      )}
      {phase === 'broken' && (
        <button type="button" onClick={() => session.restart()}>
          Restart the Lab
        </button>
      )}
      {lab && <Bench session={session} lab={lab} />}
    </>
  );
}
