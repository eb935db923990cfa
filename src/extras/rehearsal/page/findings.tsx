/** Shows the findings of a rehearsal's selected event, with their lines and fixes. */
import type { ComponentChildren } from 'preact';
import { TextWithCode } from '../../../browser/base/code/text-with-code.tsx';
import { stepPaths } from '../../../explain/why/steps.ts';
import { formatFootnote } from '../core/report.ts';
import { acceptHint } from '../core/rules.ts';
import { CopyButton } from './copy-button.tsx';
import { FindingLines } from './finding-lines.tsx';
import type { StoreProps } from './rehearsal-store.ts';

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
          <FindingLines {...finding} />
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
