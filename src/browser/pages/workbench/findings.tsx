/** A workbench's right side: the finding, the picture with its controls, and the goal. The build draws it too. */
import type { ComponentChildren, VNode } from 'preact';
import type { Workbench } from '../../../explain/workbenches.ts';
import { useLasting } from '../../base/dom/use-lasting.ts';
import { ClockBar } from '../../pictures/clock/clock-bar.tsx';
import { BUSY_DAY } from '../../pictures/close-ups/close-up.ts';
import { Controls, WithSettings } from '../../pictures/close-ups/frame.tsx';
import type { FrameProps } from '../../pictures/close-ups/frame-props.ts';
import { ToolButton } from '../../pictures/close-ups/menu.tsx';
import type { Scene } from '../../pictures/close-ups/scene.ts';
import { Caption, Stage, type StageProps } from '../../pictures/close-ups/stage.tsx';
import type { Starter } from '../../widgets/cell/source.ts';
import { AdmissionFinding } from './admission-result.tsx';
import { Finding, Harm } from './finding.tsx';
import { Goals } from './goals.tsx';
import { hasBooksInput } from './input-file.ts';
import { StarterButtons } from './starters.tsx';
import type { Trouble } from './trouble.ts';
import { busyDayIn, headlineOf, inputFileOf, inputWords } from './words.ts';

interface Props extends FrameProps {
  readonly workbench: Workbench;
  /** The address of the reference's entry for the reader's function. */
  readonly reference: string;
  /** Takes the finding's place, once the reader has stopped typing. */
  readonly trouble?: Trouble | undefined;
  /** What the headline is about: the last whole run, while the next one's days fill in. */
  readonly told?: Scene;
  /** The headline is about an earlier text than the editor's. */
  readonly isOld?: boolean;
  /** The scene is from a run that has ended without errors. */
  readonly isJudged?: boolean;
  /** The code is someone else's, so the picture isn't about it yet. */
  readonly waitsForRun?: boolean;
  readonly reachedGoals?: readonly boolean[];
  /** A class's task, which hides the goal. */
  readonly task?: ComponentChildren;
  /** The untouched page offers these. */
  readonly starters?: readonly Starter[] | undefined;
  readonly onStart?: (starter: Starter) => void;
  readonly onEdit?: (file: string) => void;
}

export function Findings(props: Props): VNode {
  const { workbench, closeUp, scene, clock, program, original, label, trouble, isPending, stop, actions } =
    props;
  const isWaiting = useLasting(isPending === true && !stop);
  const canStop = useLasting(stop !== undefined);
  const { table } = busyDayIn(scene);
  const { told = scene } = props;
  const { day, table: toldTable } = trouble || props.waitsForRun ? {} : busyDayIn(told);
  const headline = props.waitsForRun
    ? 'This code hasn’t run yet. Read it, and press Run.'
    : (trouble?.headline ?? headlineOf(workbench, told));
  const paste = (
    <button type="button" onClick={() => props.onEdit?.(inputFileOf(workbench))}>
      Paste your {workbench.title === 'Scheduler plugin' ? 'cluster' : 'manifests'}
    </button>
  );
  return (
    <>
      <div class="finding" data-failed={trouble ? '' : undefined} data-old={props.isOld || undefined}>
        {toldTable ? (
          <AdmissionFinding table={toldTable} paste={paste} />
        ) : (
          <Finding headline={headline} caveat={trouble?.message}>
            {day?.warning && (
              <p>
                <Harm>{day.warning}</Harm>
              </p>
            )}
          </Finding>
        )}
      </div>
      {program === original && props.starters && (
        <StarterButtons starters={props.starters} onChoose={props.onStart} />
      )}
      <p class="input-words">
        {inputWords(workbench, scene, program, original)} {!toldTable && paste}{' '}
        <a href={props.reference}>Reference</a>
      </p>
      <div class="close-up-picture" data-waiting={isWaiting || props.waitsForRun || undefined}>
        <WithSettings closeUp={closeUp} program={program} set={actions?.set}>
          <Stage closeUp={closeUp} scene={scene} clock={clock} pick={actions?.pick} />
        </WithSettings>
        {isWaiting && <b class="close-up-busy">Running…</b>}
        {canStop && (
          <button type="button" class="close-up-busy" onClick={stop}>
            Stop
          </button>
        )}
      </div>
      {(label || !table) && (
        <p class="close-up-caption" data-label={label ? '' : undefined}>
          <span>{label?.words ?? <PictureCaption closeUp={closeUp} scene={scene} clock={clock} />}</span>
          {label?.action && <ToolButton {...label.action} />}
        </p>
      )}
      <div class="picture-tools">
        {scene.facts !== undefined && !table && <ClockBar clock={clock} />}
        <Controls closeUp={closeUp} program={program} set={actions?.set} isElsewhere={label?.isElsewhere} />
      </div>
      {hasBooksInput(program, original) && (
        <Goals
          goals={closeUp.goals}
          scene={scene}
          isAttempt={program !== original}
          reached={props.reachedGoals}
          isJudged={props.isJudged === true && !label && !props.waitsForRun}
        />
      )}
      {props.task}
    </>
  );
}

/** A busy day's last caption would repeat the headline. */
function PictureCaption(props: StageProps): ComponentChildren {
  const { scene, clock } = props;
  const { day } = busyDayIn(scene);
  if (scene.subject !== BUSY_DAY || clock.time.value <= clock.end.value - 1) return <Caption {...props} />;
  const hasAmber = day?.series.some(({ verdict }) => verdict === 'rises' || verdict === 'falls');
  return (
    day &&
    !day.error &&
    !day.open &&
    !day.unfolded &&
    `Each dot is a day.${hasAmber ? ' Amber could be good or bad.' : ''} Select a Pod to see why it went there.`
  );
}
