/**
 * The rehearsal page. It opens the manifest from a link, the one saved in this tab, or else the first
 * example.
 */

import { type ComponentChildren, render } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { TextWithCode } from '../../../browser/base/code/text-with-code.tsx';
import { whileOpening } from '../../../browser/base/dom/opening.ts';
import { storeOf } from '../../../browser/state/run/store-of.ts';
import {
  loadRehearsalManifest,
  WITHOUT_MANIFEST,
} from '../../../browser/state/saved-work/rehearsed-manifest.ts';
import { worstFirst } from '../core/report.ts';
import { formatReport } from '../core/report-text.ts';
import { CopyButton } from './copy-button.tsx';
import { EventRows } from './event-rows.tsx';
import { rehearsalExamples } from './examples.ts';
import { Findings } from './findings.tsx';
import { Assumptions, ManifestChoice } from './inputs.tsx';
import { INTRODUCTION } from './introduction.ts';
import { decodeRehearsalLink, shareRehearsal } from './link.ts';
import { RehearsalStore, type StoreProps } from './rehearsal-store.ts';
import { EventAnimation } from './screen.tsx';

export function startRehearsalPage(place: HTMLElement): void {
  const store = new RehearsalStore(storeOf(place).runtimes);
  const followLink = (): boolean => {
    if (!/^#rehearsal\d/.test(location.hash)) return false;
    const opening = decodeRehearsalLink(location.hash).then(
      ({ manifest, setup }) => store.open(manifest, setup),
      ({ message }: Error) => (store.problem.value = { message }),
    );
    void whileOpening(opening);
    return true;
  };
  addEventListener('hashchange', followLink);
  if (location.hash === WITHOUT_MANIFEST) {
    history.replaceState(history.state, '', location.pathname);
    store.problem.value = {
      message: 'Your browser didn’t keep your manifest. Paste it under “Your own YAML”.',
    };
  } else if (!followLink())
    void whileOpening(store.open(loadRehearsalManifest() || (rehearsalExamples[0]?.manifest ?? '')));
  place.replaceChildren();
  render(
    <RehearsalPage store={store} root={new URL(place.dataset['rootUrl'] ?? '', document.baseURI).href} />,
    place,
  );
}

function RehearsalPage({ store, root }: StoreProps & { readonly root: string }): ComponentChildren {
  const [workload, event, problem] = [store.workload.value, store.event.value, store.problem.value];
  const shots = workload?.results.find((each) => each.event === event)?.shots ?? [];
  const answer = useRef<HTMLDivElement>(null);
  // Scroll to the verdicts after a change, because the controls can be a screen below them. Skip that on the
  // first run.
  useLayoutEffect(() => {
    if (store.pickedEvent.peek() && answer.current) reveal(answer.current);
  }, [store.manifest.value, store.setup.value, store.pickedEvent.value]);
  return (
    <div
      class="bad-day rehearsed"
      data-stage={store.isRunning.value ? (store.report.value?.stage ?? 'events') : 'done'}
    >
      <div class="top">
        <ManifestChoice store={store} />
        <Sharing store={store} root={root} />
      </div>
      <div class="answer" ref={answer}>
        <h1>Rehearsal</h1>
        <p class="introduction">{INTRODUCTION}</p>
        {problem && (
          <div class="problem" role="alert">
            <TextWithCode of={problem.message} />
            {problem.quote && <pre>{problem.quote}</pre>}
          </div>
        )}
        <Workloads store={store} />
        <EventRows
          workload={workload}
          before={store.undoStack.value.at(-1)?.workload}
          picked={event}
          isRunning={store.isRunning.value}
          pick={(picked) => (store.pickedEvent.value = picked)}
        />
      </div>
      <section class="screen" aria-label="The event, played">
        <EventAnimation
          key={`${workload?.key} ${event} ${shots.length}`}
          shots={shots}
          service={workload?.service}
        />
      </section>
      <Findings store={store} root={root} />
      <Assumptions store={store} />
    </div>
  );
}

/** Brings the four verdicts into view. On a phone, they go to the top, so that the picture fits below them. */
function reveal(answer: HTMLElement): void {
  const block = matchMedia('(width < 62rem)').matches ? 'start' : 'nearest';
  answer.querySelector('.rows')?.scrollIntoView({ block, behavior: 'instant' });
  // Move the focus to the selected event, because "Try this fix" disappears once it's pressed.
  if (document.activeElement === document.body || document.activeElement?.closest('.findings'))
    answer.querySelector<HTMLElement>('[aria-pressed="true"]')?.focus({ preventScroll: true });
}

function Workloads({ store }: StoreProps): ComponentChildren {
  const report = store.report.value;
  if (!report || report.workloads.length < 2) {
    const { kind, name } = store.workload.value ?? {};
    return (
      <p class="workload">
        {kind} <b translate={false}>{name}</b>
      </p>
    );
  }
  const pick = (key: string): void => {
    store.pickedKey.value = key;
    store.pickedEvent.value = undefined;
  };
  return (
    <select
      class="workloads"
      aria-label="Workload"
      value={store.workload.value?.key}
      onChange={({ currentTarget }) => pick(currentTarget.value)}
    >
      {worstFirst(report).map((each, index, { length }) => (
        <option key={each.key} value={each.key}>
          {`${index + 1} of ${length}: ${each.kind} ${each.name}. ${(each.findings[0]?.title ?? '').replaceAll('`', '')}`}
        </option>
      ))}
    </select>
  );
}

function Sharing({ store, root }: StoreProps & { readonly root: string }): ComponentChildren {
  const report = store.report.value;
  const link = async () => {
    const encoded = await shareRehearsal({ manifest: store.manifest.value, setup: store.setup.value });
    if (!encoded) throw new Error('Nothing was copied.');
    const { fragment, hadSecrets } = encoded;
    const words = `The link holds your settings and the manifest${hadSecrets ? ', without the values of Secrets' : ''}. Nothing was sent to a server.`;
    return { text: location.href.replace(/#.*|$/, fragment), words };
  };
  const markdown = async () => ({
    text: report ? `${formatReport(report, { site: root.startsWith('http') ? root : undefined })}\n` : '',
    words: 'It has the findings and their lines, but not the rest of the manifest.',
  });
  return (
    <div class="sharing">
      <CopyButton
        label="Copy link"
        copy={link}
        sources={[store.manifest.value, store.setup.value]}
        isDisabled={!report}
      />
      <CopyButton
        label="Copy as Markdown"
        copy={markdown}
        sources={[report]}
        isDisabled={!report || store.isRunning.value}
      />
    </div>
  );
}
