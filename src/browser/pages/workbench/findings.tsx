/**
 * Renders a workbench's result: the summary, the options menu, the picture and the goal. The build also
 * prerenders it.
 */
import type { ComponentChildren, VNode } from 'preact';
import type { Workbench } from '../../../explain/workbenches.ts';
import { useDelayedFlag } from '../../base/dom/use-delayed-flag.ts';
import { ClockBar } from '../../pictures/clock/clock-bar.tsx';
import { BUSY_DAY } from '../../pictures/close-ups/close-up.ts';
import { Controls, WithSettings } from '../../pictures/close-ups/frame.tsx';
import type { FrameProps } from '../../pictures/close-ups/frame-props.ts';
import { ToolButton } from '../../pictures/close-ups/menu.tsx';
import { Caption, Stage } from '../../pictures/close-ups/stage.tsx';
import type { Starter } from '../../widgets/cell/source.ts';
import { AdmissionFinding } from './admission-result.tsx';
import { DaysFinding } from './days/days-finding.tsx';
import { DaysOptions } from './days/days-options.tsx';
import { DaysPicture } from './days/days-picture.tsx';
import { Dropdown } from './dropdown.tsx';
import { Finding } from './finding.tsx';
import { Goals } from './goals.tsx';
import { hasBooksInput } from './input-file.ts';
import { StarterButtons } from './starters.tsx';
import { isPartial, workbenchFactsOf } from './workbench-facts.ts';

interface Props extends FrameProps {
  readonly workbench: Workbench;
  /** The program whose settings the controls show. It differs from `program` until the reader has run it. */
  readonly controlled?: string;
  /** An error to show instead of the summary. It's only set once the reader has paused typing. */
  readonly error?: { readonly headline: string } | undefined;
  /** Whether the editor's code has failed, so that `scene` is from the last run that worked. */
  readonly isOld?: boolean;
  /** Whether the run behind `scene` has been discarded, which disables a scheduler comparison's picture. */
  readonly isFrozen?: boolean;
  /** Whether `scene` is from a run that ended without errors, so that it can be checked against the goal. */
  readonly isJudged?: boolean;
  /** Whether the editor has code that won't run until the reader presses Run, such as code from a link. */
  readonly waitsForRun?: boolean;
  readonly reachedGoals?: readonly boolean[];
  /** The instructor's task during a class. It's shown above the result, and hides the goal. */
  readonly task?: ComponentChildren;
  readonly starters?: readonly Starter[] | undefined;
  readonly onStart?: (starter: Starter) => void;
  readonly onEdit?: (file: string) => void;
  readonly onAddFigure?: (() => void) | undefined;
}

/**
 * The delay before a result is marked as running or stale. Most runs are faster, so typing causes no flicker.
 */
const WAITING_MS = 700;

export function Findings(props: Props): VNode {
  const { workbench, closeUp, scene, clock, program, original, label, error, stop, actions } = props;
  const isSlow = useDelayedFlag(props.isPending === true, WAITING_MS);
  // Delay marking the result as stale, because half-typed code fails all the time.
  const isOld = useDelayedFlag(props.isOld === true, WAITING_MS) || (props.isOld && error !== undefined);
  const isWaiting = isSlow && !(stop && isPartial(scene));
  const { day, report, table } = workbenchFactsOf(scene);
  const hasDays = day && report && scene.subject === BUSY_DAY;
  const starters = props.starters && <StarterButtons starters={props.starters} onChoose={props.onStart} />;
  const note = props.isOld || error ? undefined : label;
  return (
    <>
      {props.task}
      <div class="finding" data-failed={error && ''} data-old={isWaiting || (isOld && !error) || undefined}>
        <Summary {...props} />
      </div>
      <Options {...props} />
      {program === original && starters}
      <div
        class="close-up-picture"
        inert={hasDays && (props.isFrozen || props.waitsForRun)}
        data-waiting={isWaiting || isOld || props.waitsForRun || undefined}
      >
        <WithSettings closeUp={closeUp} program={props.controlled ?? program} set={actions?.set}>
          <Stage closeUp={closeUp} scene={scene} clock={clock} pick={actions?.pick}>
            {hasDays && (
              <DaysPicture
                day={day}
                report={report}
                pick={actions?.pick}
                point={workbench.name === 'filter' ? 'filter' : 'score'}
                clock={clock}
                starters={starters}
                onAddFigure={props.onAddFigure}
              />
            )}
          </Stage>
        </WithSettings>
        {isOld && <b class="old-result">Last result that worked</b>}
        {isSlow && !stop && <b class="close-up-busy">Running…</b>}
        {isSlow && stop && (
          <button type="button" class="close-up-busy" onClick={stop}>
            Stop
          </button>
        )}
      </div>
      {(note || !(table || hasDays)) && (
        <p class="close-up-caption" data-label={note && ''}>
          <span>{note?.text ?? <Caption closeUp={closeUp} scene={scene} clock={clock} />}</span>
          {note?.action && <ToolButton {...note.action} />}
        </p>
      )}
      {hasBooksInput(program, original) && (
        <Goals
          goals={closeUp.goals}
          scene={scene}
          // Each scheduling goal needs all Pods to fit. A plugin that doesn't help with that has another purpose.
          isAttempt={program !== original && (!report || report.unplaced.verdict === 'better')}
          reached={props.reachedGoals}
          isJudged={props.isJudged === true && !props.isOld && !label && !props.waitsForRun}
        />
      )}
    </>
  );
}

function Summary(props: Props): VNode {
  const { workbench, scene, error, actions } = props;
  const { day, report, table } = workbenchFactsOf(scene);
  if (props.waitsForRun) return <Finding headline="This code hasn’t run yet. Read it, and press Run." />;
  if (error)
    return (
      <Finding
        headline={error.headline}
        caveat={props.isOld && day?.hasMovedPods && !isPartial(scene) && `Before that: ${report?.headline}`}
      />
    );
  if (table) return <AdmissionFinding table={table} paste={<PasteButton {...props} />} />;
  if (day && isPartial(scene) && !props.isPending)
    return (
      <Finding
        headline={`The comparison stopped after ${day.figures.with.length} of ${day.plannedDays} days.`}
        caveat={`Press Run for the result. So far: ${report?.headline}`}
      />
    );
  if (day && report)
    return <DaysFinding day={day} report={report} pick={actions?.pick} paste={<PasteButton {...props} />} />;
  const lack = workbench.kind === 'scheduling' ? 'compares no schedulers' : 'sends no objects to your rule';
  return <Finding headline={`This program ${lack}.`} />;
}

function PasteButton({ workbench: { kind }, onEdit }: Props): VNode {
  return (
    <button type="button" onClick={() => onEdit?.(kind === 'scheduling' ? 'cluster.yaml' : 'objects.yaml')}>
      Paste your {kind === 'scheduling' ? 'cluster' : 'manifests'}
    </button>
  );
}

function Options({ closeUp, scene, clock, program, controlled = program, label, actions }: Props): VNode {
  const { day, report, table } = workbenchFactsOf(scene);
  const dots = (
    <svg viewBox="0 0 16 16" role="img" aria-label="Options">
      <path d="M2 8h0M8 8h0M14 8h0" />
    </svg>
  );
  return (
    <Dropdown class="result-options" label={dots}>
      <Controls closeUp={closeUp} program={controlled} set={actions?.set} isElsewhere={label?.isElsewhere} />
      {scene.facts !== undefined && !table && <ClockBar clock={clock} />}
      {day && report && <DaysOptions day={day} report={report} pick={actions?.pick} />}
    </Dropdown>
  );
}
