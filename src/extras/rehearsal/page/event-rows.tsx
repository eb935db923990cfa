/** Shows a row per event, such as a drain, with its outcome. Pressing a row selects its event. */
import type { ComponentChildren, ComponentProps } from 'preact';
import { TextWithCode } from '../../../browser/base/code/text-with-code.tsx';
import { Badge } from '../../../browser/pictures/shapes/process.tsx';
import { type EventName, eventNames, eventTitles, type WorkloadReport } from '../core/report.ts';

export type BadgeProps = ComponentProps<typeof Badge>;

function badgeOf({ results, findings }: WorkloadReport, event: EventName): BadgeProps {
  const result = results.find((each) => each.event === event);
  const rank = findings.find(({ events }) => events.includes(event))?.rank;
  if (!result?.ending) return { tone: 'quiet', mark: result ? 'unknown' : 'waiting' };
  if (!rank) return { tone: event === 'node-loss' ? 'quiet' : 'good', mark: 'tick' };
  return rank === 'quiet'
    ? { tone: 'quiet', mark: 'stopping' }
    : { tone: rank === 'depends' ? 'kubelet' : 'bad', mark: 'cross' };
}

interface RowsProps {
  readonly workload: WorkloadReport | undefined;
  /** The report before a fix. Outcomes that have changed since are struck out. */
  readonly before?: WorkloadReport | undefined;
  readonly picked: EventName;
  readonly isRunning: boolean;
  pick(event: EventName): void;
  /** By default, the badge shows the rank of the event's finding. */
  readonly chooseBadge?: typeof badgeOf;
}

export function EventRows(props: RowsProps): ComponentChildren {
  const { workload, before, picked, isRunning, pick, chooseBadge = badgeOf } = props;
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
            aria-pressed={picked === event}
            onClick={() => pick(event)}
          >
            <svg viewBox="-12 -12 24 24" aria-hidden="true">
              <Badge {...(workload ? chooseBadge(workload, event) : { tone: 'quiet', mark: 'waiting' })} />
            </svg>
            <span>
              <small>
                {eventTitles[event]}
                {result?.dependsOnApp && ', depending on your app'}{' '}
                {was && result && was.ending !== result.ending && <s>{was.sentence.replaceAll('`', '')}</s>}
              </small>
              <b>{result ? <TextWithCode of={result.sentence} /> : isRunning ? 'Running…' : 'Not run'}</b>
            </span>
          </button>
        );
      })}
    </fieldset>
  );
}
