/** A workbench's result: the finding, the three dots, the picture, and the goal. The build draws it too. */
import type { ComponentChildren, VNode } from 'preact';
import type { Workbench } from '../../../explain/workbenches.ts';
import { useLasting } from '../../base/dom/use-lasting.ts';
import { ClockBar } from '../../pictures/clock/clock-bar.tsx';
import { BUSY_DAY } from '../../pictures/close-ups/close-up.ts';
import { Controls, WithSettings } from '../../pictures/close-ups/frame.tsx';
import type { FrameProps } from '../../pictures/close-ups/frame-props.ts';
import { ToolButton } from '../../pictures/close-ups/menu.tsx';
import type { Scene } from '../../pictures/close-ups/scene.ts';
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
import { busyDayIn } from './words.ts';

interface Props extends FrameProps {
  readonly workbench: Workbench;
  /** The text whose settings the controls show. It differs from `program` while it waits for Run. */
  readonly controlled?: string;
  /** Takes the finding's place, once the reader has stopped typing. */
  readonly trouble?: { readonly headline: string } | undefined;
  /** The editor's code has failed, so the scene is from the last run that worked. */
  readonly isOld?: boolean;
  /** Only the scene is left of that run, so no other day can be drawn. */
  readonly isFrozen?: boolean;
  /** The scene is from a run that has ended without errors. */
  readonly isJudged?: boolean;
  /** The code is someone else's, so the picture isn't about it yet. */
  readonly waitsForRun?: boolean;
  readonly reachedGoals?: readonly boolean[];
  /** A class's task, which leads the result and hides the goal. */
  readonly task?: ComponentChildren;
  readonly starters?: readonly Starter[] | undefined;
  readonly onStart?: (starter: Starter) => void;
  readonly onEdit?: (file: string) => void;
  readonly onAddFigure?: (() => void) | undefined;
}

/** The book's own 30 days usually take less, so typing doesn't make the result flicker. */
const WAITING_MS = 700;

export function Findings(props: Props): VNode {
  const { workbench, closeUp, scene, clock, program, original, label, trouble, stop, actions } = props;
  const isSlow = useLasting(props.isPending === true, WAITING_MS);
  // Half-typed code fails all the time.
  const isOld = useLasting(props.isOld === true, WAITING_MS) || (props.isOld && trouble !== undefined);
  const isWaiting = isSlow && !(stop && isPartial(scene));
  const { day, report, table } = busyDayIn(scene);
  const hasDays = day && report && scene.subject === BUSY_DAY;
  const starters = props.starters && <StarterButtons starters={props.starters} onChoose={props.onStart} />;
  const note = props.isOld || trouble ? undefined : label;
  return (
    <>
      {props.task}
      <div
        class="finding"
        data-failed={trouble && ''}
        data-old={isWaiting || (isOld && !trouble) || undefined}
      >
        <Words {...props} />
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
          <span>{note?.words ?? <Caption closeUp={closeUp} scene={scene} clock={clock} />}</span>
          {note?.action && <ToolButton {...note.action} />}
        </p>
      )}
      {hasBooksInput(program, original) && (
        <Goals
          goals={closeUp.goals}
          scene={scene}
          isAttempt={program !== original}
          reached={props.reachedGoals}
          isJudged={props.isJudged === true && !props.isOld && !label && !props.waitsForRun}
        />
      )}
    </>
  );
}

function isPartial(scene: Scene): boolean {
  const { day } = busyDayIn(scene);
  return day !== undefined && day.repeats === undefined;
}

function Words(props: Props): VNode {
  const { workbench, scene, trouble, actions } = props;
  const { day, report, table } = busyDayIn(scene);
  if (props.waitsForRun) return <Finding headline="This code hasn’t run yet. Read it, and press Run." />;
  if (trouble)
    return (
      <Finding
        headline={trouble.headline}
        caveat={props.isOld && day?.hasMovedPods && `Before that: ${report?.headline}`}
      />
    );
  if (table) return <AdmissionFinding table={table} paste={<Paste {...props} />} />;
  if (day && report)
    return <DaysFinding day={day} report={report} pick={actions?.pick} paste={<Paste {...props} />} />;
  const lack = workbench.kind === 'scheduling' ? 'compares no schedulers' : 'sends no objects to your rule';
  return <Finding headline={`This program ${lack}.`} />;
}

function Paste({ workbench: { kind }, onEdit }: Props): VNode {
  return (
    <button type="button" onClick={() => onEdit?.(kind === 'scheduling' ? 'cluster.yaml' : 'objects.yaml')}>
      Paste your {kind === 'scheduling' ? 'cluster' : 'manifests'}
    </button>
  );
}

function Options({ closeUp, scene, clock, program, controlled = program, label, actions }: Props): VNode {
  const { day, report, table } = busyDayIn(scene);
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
