/**
 * Adds the "Busy day" switch to an embedded picture. It swaps the lesson's program for the matching
 * workbench's, which tests many Pods or objects.
 */
import type { ComponentChildren } from 'preact';
import { fileIn } from '../../../../runtime/card-text.ts';
import type { CloseUp } from '../close-up.ts';
import { useControl } from '../kit/controls.tsx';
import type { Place } from '../places/place.ts';
import { readSettings, withSettings } from '../settings.ts';

/** A close-up, and the text of its program. */
export interface CloseUpWithProgram {
  readonly closeUp: CloseUp;
  readonly text: string;
}

/**
 * Combines a lesson's and a workbench's close-up, with a switch between them. The card's text must include
 * the YAML files of both.
 */
export function withBusyDaySwitch(lesson: CloseUpWithProgram, workbench: CloseUpWithProgram): CloseUp {
  const places = { ...lesson.closeUp.settings, ...workbench.closeUp.settings };
  const busyDay: Place = {
    find: (program) => ({
      value: /compareSchedulers\(|\.sendEach\(/.test(program),
      write: (isOn) =>
        withSettings(fileIn((isOn ? workbench : lesson).text) ?? '', readSettings(program, places), places),
    }),
  };
  return {
    ...lesson.closeUp,
    settings: { busyDay, ...places },
    Controls() {
      const { Controls } = (useControl('busyDay').value ? workbench : lesson).closeUp;
      return (
        <>
          <BusyDaySwitch />
          <Controls />
        </>
      );
    },
    goals: [...lesson.closeUp.goals, ...workbench.closeUp.goals.slice(-1)],
  };
}

/** Draws a switch that shows both of its labels, but is a single tab stop. */
function BusyDaySwitch(): ComponentChildren {
  const { value, disabled, set } = useControl('busyDay');
  const off = useControl('sendsRisky').value ? 'Two Pods' : 'One Pod';
  return (
    <button
      type="button"
      role="switch"
      class="switch sides"
      aria-checked={value === true}
      data-setting="busyDay"
      disabled={disabled}
      onClick={() => set(!value)}
    >
      <span aria-hidden="true">{off}</span>
      <span>Busy day</span>
    </button>
  );
}
