/** The five rows that all close-ups have: the goal, the controls, the drawing, its caption, and its clock. */
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { nameOf } from '../../../programs/questions/run.ts';
import { ClockBar } from '../clock/clock-bar.tsx';
import type { Label } from './close-up-state.ts';
import { Goal } from './goal.tsx';
import { ControlsContext } from './kit/controls.tsx';
import { Menu, type MenuItem } from './menu.tsx';
import { isSameSetting, type Setting, settingLines, settingsIn } from './settings.ts';
import { copyEmbed, type SharedStep, saveAsImage } from './share/share-step.ts';
import { Caption, Stage, type StageProps } from './stage.tsx';

/** `CloseUpState` explains most of these. */
export interface FrameProps extends StageProps {
  readonly original: string;
  readonly program: string;
  readonly label?: Label | undefined;
  readonly isPending?: boolean;
  /** The clock hasn't reached the end of a new run yet. */
  readonly isReplaying?: boolean;
  /** The reader is working with the picture, so a screen reader should read its captions. */
  readonly hasFocus?: boolean;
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
  /** An embed has no editor and no map. */
  edit?(line: number): void;
  openMap?(): void;
}

export function Frame(props: FrameProps): ComponentChildren {
  const { closeUp, scene, clock, original, program, label, isPending, isReplaying, hasFocus, actions } =
    props;
  const [showsCode, setShowsCode] = useState(false);
  const controls = { settings: settingsIn(program), original: settingsIn(original), set: actions?.set };
  const toggleCode = {
    label: showsCode ? 'Hide the code' : 'Show as code',
    press: () => setShowsCode(!showsCode),
  };
  return (
    <ControlsContext.Provider value={controls}>
      <div class="close-up-top">
        <Goal
          closeUp={closeUp}
          scene={scene}
          label={label}
          isJudged={!isPending && !isReplaying}
          run={actions?.run}
        />
        <Menu items={actions ? [toggleCode, ...menuItems(props, actions)] : []}>
          <Subjects {...props} />
        </Menu>
      </div>
      {/* The controls belong to the picture's program, so they say nothing about any other run. */}
      {!label?.isElsewhere && (
        <div class="close-up-controls">
          <closeUp.Controls />
        </div>
      )}
      <div class="close-up-picture">
        <Stage closeUp={closeUp} scene={scene} clock={clock} />
        {isPending && <b class="close-up-busy">Running…</b>}
      </div>
      {showsCode && <Code {...props} />}
      <p class="close-up-caption" aria-live={hasFocus ? 'polite' : 'off'}>
        <span>
          <Caption closeUp={closeUp} scene={scene} clock={clock} />
        </span>
      </p>
      <div class="close-up-clock">{scene.facts !== undefined && <ClockBar clock={clock} />}</div>
    </ControlsContext.Provider>
  );
}

function menuItems({ original, program, step }: FrameProps, { reset, openMap }: Actions): MenuItem[] {
  return [
    { label: 'Reset', press: program === original ? undefined : reset },
    ...(openMap ? [{ label: 'Full map', press: openMap }] : []),
    ...(step
      ? [
          { label: 'Embed', press: () => copyEmbed(step, original, program) },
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
            {each.startsWith('default/') ? `Pod ${nameOf(each)}` : each}
          </option>
        ))}
      </select>
    </label>
  );
}

function Code({ program, original, actions }: FrameProps): ComponentChildren {
  const [now, before] = [settingsIn(program), settingsIn(original)];
  const lines = settingLines(program);
  return (
    <div class="close-up-code">
      <pre>
        {lines.map(({ name, number, text }) => (
          <span
            key={name}
            data-line={number}
            data-tone={isSameSetting(now[name], before[name]) ? undefined : 'reader'}
          >
            {text}
          </span>
        ))}
      </pre>
      {actions?.edit && (
        <button type="button" class="tool" onClick={() => actions.edit?.(lines[0]?.number ?? 1)}>
          Edit the program
        </button>
      )}
    </div>
  );
}
