/** The line "Run with your ☐ webhook (step 7)" above a card's tabs. */
import type { VNode } from 'preact';
import { NOT_JUDGED, otherRulesOf } from '../../../../explain/step-rules.ts';
import type { Cell } from '../cell.ts';
import { tabsOf } from '../source.ts';
import { RuleBox } from './rule-box.ts';
import { withTicksOf } from './tick-rule.ts';

export async function showRuleBoxes(cell: Cell): Promise<void> {
  const { source, tabs } = cell;
  const work = await cell.loadSavedDraft();
  if (!work) return;
  const boxes = otherRulesOf(source.key).map(
    (rule) => new RuleBox(cell, rule, source.otherRules?.[rule.key] ?? ''),
  );
  await Promise.all(boxes.map(({ sourceDraft }) => sourceDraft.open(work)));
  cell.extensions.add({
    aboveTabs: <RuleBoxes cell={cell} boxes={boxes} />,
    amendBookText: (text) => withTicksOf(source.key, cell.text.peek(), text),
    async untickRules() {
      for (const box of boxes) if (box.isTicked.peek()) await box.toggle();
    },
  });
  // Go back to the card's own rule if the open tab was a copy, and has been removed.
  cell.text.subscribe((text) => {
    const picked = tabs.picked.peek();
    if (picked && !(picked in tabsOf(source, text))) tabs.pick(source.tab);
  });
}

function RuleBoxes({
  cell,
  boxes,
}: {
  readonly cell: Cell;
  readonly boxes: readonly RuleBox[];
}): VNode | null {
  const listed = boxes.filter(({ isListed }) => isListed);
  if (listed.length === 0 || cell.origin.value.kind === 'submission') return null;
  const ticked = listed.filter(({ isTicked }) => isTicked.value);
  return (
    <fieldset class="rule-boxes">
      <legend>Run with your</legend>
      {listed.map((box) => (
        <Checkbox key={box.rule.kind} box={box} />
      ))}
      <p aria-live="polite" aria-atomic="true">
        {ticked.length > 0 && [...ticked.flatMap(describeLeftBehind), NOT_JUDGED].join(' ')}
      </p>
    </fieldset>
  );
}

function describeLeftBehind({ rule, filesLeftBehind }: RuleBox): string[] {
  const files = new Intl.ListFormat('en').format(filesLeftBehind);
  return files
    ? [`Only the ${rule.kind} is copied. Your changes to ${files} stay in step ${rule.step}.`]
    : [];
}

function Checkbox({ box }: { readonly box: RuleBox }): VNode {
  const { obstacle, rule } = box;
  // Both handlers move the focus away from a control that's about to disappear.
  const toggle = (input: HTMLElement): void => {
    void box.toggle();
    if (!box.isListed) input.closest('.card')?.querySelector<HTMLElement>('[role="tab"]')?.focus();
  };
  const update = (button: HTMLElement): void => {
    button.parentElement?.querySelector('input')?.focus();
    void box.update();
  };
  return (
    <div>
      <label>
        <input
          type="checkbox"
          checked={box.isTicked.value}
          disabled={obstacle !== undefined}
          onChange={({ currentTarget }) => toggle(currentTarget)}
        />
        {rule.kind} (step {rule.step}){obstacle && ` ${obstacle}`}
      </label>
      {!obstacle && box.isOutdated && (
        <button type="button" onClick={({ currentTarget }) => update(currentTarget)}>
          Update from step {rule.step}
        </button>
      )}
    </div>
  );
}
