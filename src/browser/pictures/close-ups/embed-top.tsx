/**
 * The top row of a close-up that's embedded in another page. It has no editor, so this row shows the goals
 * and can reveal the code.
 */
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { FrameProps } from './frame-props.ts';
import { GoalRow, useAttempt } from './goal.tsx';
import { Menu, SubjectPicker, ToolButton } from './menu.tsx';
import { meetsGoal } from './scene.ts';
import { readSettings, withSettings } from './settings.ts';

export function EmbedTop(props: FrameProps): ComponentChildren {
  const { closeUp, scene, original, program, label, isPending, isReplaying, actions } = props;
  // Track the current goal separately for one Pod and for the busy day (a scheduler test with many Pods). The
  // busy day starts at the second goal, which is written for it.
  const [onePodGoal, busyDayGoal] = [useState(props.firstGoal ?? 0), useState(1)];
  const isBusyDay = readSettings(program, closeUp.settings)['busyDay'] === true;
  const [index, setIndex] = isBusyDay ? busyDayGoal : onePodGoal;
  // Toggling the busy day only changes the test data, so it doesn't count as an attempt at the goal.
  const untouched = withSettings(original, { busyDay: isBusyDay }, closeUp.settings);
  const { isAttempt, startOver } = useAttempt(untouched, program);
  const [showsCode, setShowsCode] = useState(false);
  const [chosen, hasNext] = [closeUp.goals[index], index + 1 < closeUp.goals.length];
  const goal = chosen?.needsCode
    ? { ...chosen, idea: 'To edit the code, open this step in the book.' }
    : chosen;
  const isJudged = !isPending && !isReplaying;
  const next = {
    label: hasNext ? 'Next goal' : 'First goal',
    press(): void {
      setIndex(hasNext ? index + 1 : 0);
      startOver();
    },
  };
  const items = [
    { label: showsCode ? 'Hide the code' : 'Show as code', press: () => setShowsCode(!showsCode) },
    ...(closeUp.goals.length > 1 ? [next] : []),
    { label: 'Reset', press: program === original ? undefined : actions?.reset },
  ];
  const action = label?.action ?? (hasNext && isJudged && meetsGoal(goal, scene) ? next : undefined);
  return (
    <>
      <div class="close-up-top">
        <GoalRow goal={goal} scene={scene} note={label?.text} isAttempt={isAttempt} isJudged={isJudged}>
          {action && <ToolButton {...action} />}
        </GoalRow>
        <Menu items={items}>
          <SubjectPicker scene={scene} pick={actions?.pick} />
        </Menu>
      </div>
      {showsCode && (
        <pre class="close-up-code" tabIndex={0}>
          {program}
        </pre>
      )}
    </>
  );
}
