/** The five rows that all close-ups have: the goal, the controls, the drawing, its caption, and its clock. */

import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { useLasting } from '../../base/dom/use-lasting.ts';
import { ClockBar } from '../clock/clock-bar.tsx';
import type { Label } from './close-up-state.ts';
import { GoalRow } from './goal.tsx';
import { ControlsContext } from './kit/controls.tsx';
import { Menu, type MenuItem } from './menu.tsx';
import { doubtsIn, type Setting, settingsIn, withSettings } from './settings.ts';
import { copyEmbed, type SharedStep, saveAsImage } from './share/share-step.ts';
import { Caption, Stage, type StageProps, subjectWords } from './stage.tsx';
import type { Whose } from './text-run.ts';

/** `CloseUpState` explains most of these. */
export interface FrameProps extends StageProps {
  readonly original: string;
  readonly program: string;
  readonly label?: Label | undefined;
  readonly whose?: Whose | undefined;
  /** The text hasn't explained the goal's idea yet. */
  readonly isGoalHidden?: boolean | undefined;
  /** For each goal, whether the reader has ever reached it. */
  readonly reached?: readonly boolean[] | undefined;
  readonly isPending?: boolean;
  /** Set while the picture is filling in with the pending run. */
  readonly stop?: (() => void) | undefined;
  /** The clock hasn't reached the end of a new run yet. */
  readonly isReplaying?: boolean;
  /** The reader is working with the picture, so a screen reader should read its captions. */
  readonly hasFocus?: boolean;
  /** Which of the goals is shown at first, counted from 0. */
  readonly firstGoal?: number;
  /** Undefined in a still picture. */
  readonly actions?: Actions;
  /** With it, the menu offers Embed and Save as image. */
  readonly step?: SharedStep | undefined;
}

export interface Actions {
  set(name: string, value: Setting): void;
  pick(subject: string): void;
  /** Runs the picture's program as it is. */
  run(): void;
  reset(): void;
  /** An embed has no program's card and no map. */
  showProgram?(): void;
  openMap?(): void;
}

export function Frame(props: FrameProps): ComponentChildren {
  const { closeUp, scene, clock, program, label, isPending, isReplaying, hasFocus, actions } = props;
  const settings = settingsIn(program, closeUp.settings);
  // The second goal is the busy day's, so that's where a busy day starts.
  const [onePodGoal, busyDayGoal] = [useState(props.firstGoal ?? 0), useState(1)];
  const [goal, showGoal] = settings['busyDay'] ? busyDayGoal : onePodGoal;
  // A goal gets no hint until the reader has changed something for it.
  const [untried, setUntried] = useState(props.original);
  const setGoal = (next: number): void => {
    showGoal(next);
    setUntried(program);
  };
  // Switching to the busy day only picks what the program is tried on.
  const onOnePod = (text: string): string => withSettings(text, { busyDay: false }, closeUp.settings);
  const isAttempt =
    props.whose?.kind !== 'text' && ![untried, props.original].map(onOnePod).includes(onOnePod(program));
  const [showsCode, setShowsCode] = useState(false);
  const controls = { settings, doubts: doubtsIn(program, closeUp.settings), set: actions?.set };
  const isWaiting = useLasting(isPending === true && !props.stop);
  const canStop = useLasting(props.stop !== undefined);
  const hasNext = goal + 1 < closeUp.goals.length;
  const ownItems: MenuItem[] = [
    {
      label: showsCode ? 'Hide the code' : 'Show as code',
      press: actions?.showProgram ?? (() => setShowsCode(!showsCode)),
    },
  ];
  if (closeUp.goals.length > 1)
    ownItems.push({
      label: hasNext ? 'Next goal' : 'First goal',
      press: () => setGoal(hasNext ? goal + 1 : 0),
    });
  return (
    <ControlsContext.Provider value={controls}>
      <div class="close-up-top">
        <GoalRow
          goal={props.isGoalHidden ? undefined : closeUp.goals[goal]}
          whose={props.whose}
          wasReached={props.reached?.[goal] === true}
          isAttempt={isAttempt}
          scene={scene}
          label={label}
          isJudged={!isPending && !isReplaying}
          run={actions?.run}
          next={hasNext ? () => setGoal(goal + 1) : undefined}
        />
        <Menu items={actions ? [...ownItems, ...menuItems(props, actions)] : []}>
          <Subjects {...props} />
        </Menu>
      </div>
      <div class="close-up-controls" data-elsewhere={label?.isElsewhere || undefined}>
        <closeUp.Controls />
      </div>
      <div class="close-up-picture" data-waiting={isWaiting || undefined}>
        <Stage closeUp={closeUp} scene={scene} clock={clock} pick={actions?.pick} />
        {isWaiting && <b class="close-up-busy">Running…</b>}
        {canStop && (
          <button type="button" class="close-up-busy" onClick={props.stop}>
            Stop
          </button>
        )}
      </div>
      {showsCode && (
        <pre class="close-up-code" tabIndex={0}>
          {program}
        </pre>
      )}
      <p class="close-up-caption" aria-live={hasFocus ? 'polite' : 'off'}>
        <span>
          <Caption closeUp={closeUp} scene={scene} clock={clock} />
        </span>
      </p>
      <div class="close-up-clock">{scene.facts !== undefined && <ClockBar clock={clock} />}</div>
    </ControlsContext.Provider>
  );
}

function menuItems(
  { closeUp, original, program, step }: FrameProps,
  { reset, openMap }: Actions,
): MenuItem[] {
  return [
    { label: 'Reset', press: program === original ? undefined : reset },
    ...(openMap ? [{ label: 'Full map', press: openMap }] : []),
    ...(step
      ? [
          { label: 'Embed', press: () => copyEmbed(step, original, program, closeUp.settings) },
          { label: 'Save as image', press: (figure: HTMLElement) => saveAsImage(step, figure) },
        ]
      : []),
  ];
}

function Subjects({ scene: { subjects, subject }, actions }: FrameProps): ComponentChildren {
  if (subjects.length < 2) return null;
  return (
    <label>
      What the picture shows
      <select value={subject} onChange={({ currentTarget }) => actions?.pick(currentTarget.value)}>
        {subjects.map((each) => (
          <option key={each} value={each}>
            {subjectWords(each)}
          </option>
        ))}
      </select>
    </label>
  );
}
