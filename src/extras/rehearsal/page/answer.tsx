/** Shows a rehearsal's results: a row per event (such as a drain), and the selected event's findings. */
import type { ComponentChildren, ComponentProps } from 'preact';
import { TextWithCode } from '../../../browser/base/code/text-with-code.tsx';
import { Badge } from '../../../browser/pictures/shapes/process.tsx';
import { stepPaths } from '../../../explain/why/steps.ts';
import {
  type EventName,
  eventNames,
  eventTitles,
  type Finding,
  formatFootnote,
  type WorkloadReport,
} from '../core/report.ts';
import { acceptHint } from '../core/rules.ts';
import { CopyButton } from './copy-button.tsx';
import type { StoreProps } from './rehearsal-store.ts';

function badgeOf({ results, findings }: WorkloadReport, event: EventName): ComponentProps<typeof Badge> {
  const result = results.find((each) => each.event === event);
  const rank = findings.find(({ events }) => events.includes(event))?.rank;
  if (!result?.ending) return { tone: 'quiet', mark: result ? 'unknown' : 'waiting' };
  if (!rank) return { tone: event === 'node-loss' ? 'quiet' : 'good', mark: 'tick' };
  return rank === 'quiet'
    ? { tone: 'quiet', mark: 'stopping' }
    : { tone: rank === 'depends' ? 'kubelet' : 'bad', mark: 'cross' };
}

export function EventRows({ store }: StoreProps): ComponentChildren {
  const workload = store.workload.value;
  const before = store.undoStack.value.at(-1)?.workload;
  return (
    <fieldset class="rows" aria-label="Four events">
      {eventNames.map((event) => {
        const result = workload?.results.find((each) => each.event === event);
        const was =
          before?.key === workload?.key ? before?.results.find((each) => each.event === event) : undefined;
        return (
          <button
            key={event}
            type="button"
            data-event={event}
            data-ending={result && String(result.ending)}
            aria-pressed={store.event.value === event}
            onClick={() => (store.pickedEvent.value = event)}
          >
            <svg viewBox="-12 -12 24 24" aria-hidden="true">
              <Badge {...(workload ? badgeOf(workload, event) : { tone: 'quiet', mark: 'waiting' })} />
            </svg>
            <span>
              <small>
                {eventTitles[event]}
                {result?.dependsOnApp && ', depending on your app'}{' '}
                {was && result && was.ending !== result.ending && <s>{was.sentence.replaceAll('`', '')}</s>}
              </small>
              <b>
                {result ? (
                  <TextWithCode of={result.sentence} />
                ) : store.isRunning.value ? (
                  'Running…'
                ) : (
                  'Not run'
                )}
              </b>
            </span>
          </button>
        );
      })}
    </fieldset>
  );
}

export function Findings({ store, root }: StoreProps & { readonly root: string }): ComponentChildren {
  const [workload, event, stage] = [store.workload.value, store.event.value, store.report.value?.stage];
  const findings =
    workload?.findings.filter(({ events, rank }) => rank !== 'quiet' && events.includes(event)) ?? [];
  const result = workload?.results.find((each) => each.event === event);
  const applied = store.undoStack.value.at(-1);
  const isChecking = store.isRunning.value && stage !== 'done';
  const scope =
    result?.scope ?? (isChecking && result?.ending && stage !== 'fixes' ? 'Trying another app…' : '');
  return (
    <section class="findings" aria-label="Findings">
      {applied && (
        <div class="applied">
          <p>
            <b>With the fix: {applied.title}.</b> <TextWithCode of={applied.cost} />
          </p>
          <CopyButton
            label="Copy the YAML"
            copy={async () => ({
              text: store.manifest.value,
              words: 'It’s the whole manifest, with your comments.',
            })}
            sources={[store.manifest.value]}
          />
          <button type="button" onClick={() => store.undoFix()}>
            Undo
          </button>
        </div>
      )}
      {findings.map((finding) => (
        <article key={finding.id}>
          <h2>
            <TextWithCode of={finding.title} />
          </h2>
          <p class="label">
            <TextWithCode of={`${finding.text} ${result?.ending === 'ok' ? '' : scope}`} />{' '}
            <a href={root + stepPaths[finding.step]}>Step {finding.step} explains</a>
          </p>
          <Code finding={finding} />
          {finding.fix ? (
            <p class="act">
              <button type="button" class="main-button" onClick={() => store.tryFix(finding)}>
                Try this fix
              </button>
              <span class="label">
                <TextWithCode of={finding.fix.cost} />
              </span>
            </p>
          ) : (
            <p class="label">
              {isChecking
                ? 'Looking for a fix that passes all four events…'
                : 'We have no tested fix for this.'}
            </p>
          )}
          <p class="label">
            <TextWithCode of={acceptHint(workload?.kind ?? 'workload', finding)} />
          </p>
        </article>
      ))}
      {findings.length === 0 && (
        <p class="label">
          {event === 'node-loss' &&
            result?.ending === 'ok' &&
            'No line of YAML shortens the time until a dead node is noticed. '}
          <TextWithCode of={scope} />
        </p>
      )}
      {workload && (stage === 'fixes' || stage === 'done') && (
        <p class="quiet">
          <TextWithCode of={formatFootnote(workload)} />
        </p>
      )}
    </section>
  );
}

function Code({ finding: { lines, fix } }: { readonly finding: Finding }): ComponentChildren {
  const diff = fix?.diff ?? [];
  const indent = Math.min(...diff.map((line) => line.slice(1).search(/\S|$/)));
  // Dedent each run of consecutive lines by the indentation of its first line, so that it fits on a phone.
  const shown = lines.map(({ number, text }, index) => {
    const first = lines.find((line, place) => line.number - place === number - index);
    return { number, text: text.slice(Math.min(text.search(/\S|$/), first?.text.search(/\S|$/) ?? 0)) };
  });
  if (lines.length + diff.length === 0) return null;
  return (
    <div class="lines">
      {lines.length > 0 && <h3>Your lines</h3>}
      {shown.map(({ number, text }) => (
        <p key={number} data-tone="reader">
          <i>{number}</i>
          <code>{text}</code>
        </p>
      ))}
      {fix && <h3>The fix: {fix.title}</h3>}
      {diff.map((line, index) => (
        <p key={`diff ${index}`} data-tone={line.startsWith('+') ? 'good' : 'bad'}>
          <i>{line[0]}</i>
          <code>{line.slice(1 + indent)}</code>
        </p>
      ))}
    </div>
  );
}
