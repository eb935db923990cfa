/** The line "Run with your ☐ webhook (step 7)" in a card's Tools, and the result's notes on those rules. */

import type { ReadonlySignal } from '@preact/signals';
import type { VNode } from 'preact';
import { otherRulesOf } from '../../../explain/step-rules.ts';
import { pageWork } from '../../state/saved-work/page-work.ts';
import type { Cell } from '../cell/cell.ts';
import { OfferButton } from '../cell/offer-button.tsx';
import type { OutdatedCopy } from '../cell/result.tsx';
import { tabsOf } from '../cell/source.ts';
import { RuleBox } from './rule-box.ts';
import { withTicksOf } from './tick-rule.ts';

interface Props {
  readonly cell: Cell;
  readonly boxes: readonly RuleBox[];
}

/** A label that the card's plugin reads, but that no Pod has. */
type MissingLabel = ReadonlySignal<string | undefined>;

export interface OtherRules {
  readonly hint: VNode;
  drawBoxes(isToolsOpen: boolean): VNode;
  findOutdatedCopy(): OutdatedCopy | undefined;
  withTicks(text: string): string;
  untick(): Promise<void>;
}

export async function openOtherRules(cell: Cell, missingLabel: MissingLabel): Promise<OtherRules> {
  const { source, tabs } = cell;
  await cell.whenOpen();
  const boxes = otherRulesOf(source.key).map(
    (rule) => new RuleBox(cell, rule, source.otherRules?.[rule.key] ?? ''),
  );
  await Promise.all(boxes.map(({ sourceDraft }) => sourceDraft.open(pageWork())));
  // Go back to the card's own rule if the open tab was a copy, and has been removed.
  cell.text.subscribe((text) => {
    const picked = tabs.picked.peek();
    if (picked && !(picked in tabsOf(source, text))) tabs.pick(source.tab);
  });
  return {
    hint: <LabelHint cell={cell} boxes={boxes} missingLabel={missingLabel} />,
    drawBoxes: (isToolsOpen) => <RuleBoxes cell={cell} boxes={boxes} isToolsOpen={isToolsOpen} />,
    findOutdatedCopy: () => findOutdatedCopy({ cell, boxes }),
    withTicks: (text) => withTicksOf(source.key, cell.text.peek(), text),
    async untick() {
      for (const box of boxes) if (box.isTicked.peek()) await box.toggle();
    },
  };
}

function findOutdatedCopy({ cell, boxes }: Props): OutdatedCopy | undefined {
  const { kind } = cell.origin.value;
  const box = boxes.find(({ isOutdated }) => isOutdated);
  if (!box || kind === 'submission') return undefined;
  const { rule } = box;
  return {
    description: kind === 'link' ? `the link’s ${rule.kind}` : `an older copy of your ${rule.kind}`,
    update: box.obstacle ? undefined : { label: `Update from step ${rule.step}`, press: () => box.update() },
  };
}

/** Says which label the plugin misses, and offers the webhook if that may add it. */
function LabelHint({
  cell,
  boxes,
  missingLabel,
}: Props & { readonly missingLabel: MissingLabel }): VNode | null {
  const label = missingLabel.value;
  const box = boxes.find(({ rule }) => rule.kind === 'webhook');
  if (!label || !box || box.isOutdated || cell.origin.value.kind === 'submission') return null;
  const isOffered = !box.isTicked.value && !box.obstacle && box.mentions(label);
  const webhook = box.isTicked.value ? <code>{box.rule.copy}</code> : `your webhook in step ${box.rule.step}`;
  return (
    <p class="advice offer">
      <span>
        Your plugin reads the label <code>{label}</code>, which the Pod doesn’t have here.{' '}
        {isOffered ? (
          `Your webhook from step ${box.rule.step} can add it.`
        ) : (
          <>You can add it with {webhook}.</>
        )}
      </span>
      {isOffered && <OfferButton label="Run with your webhook" press={() => box.toggle()} />}
    </p>
  );
}

/** Draws the checkboxes while Tools is open, or while one of them is ticked. */
function RuleBoxes({ cell, boxes, isToolsOpen }: Props & { readonly isToolsOpen: boolean }): VNode | null {
  const shown = boxes.filter((box) => (isToolsOpen ? box.isListed : box.isTicked.value));
  if (shown.length === 0 || cell.origin.value.kind === 'submission') return null;
  const toggle = (box: RuleBox, input: HTMLElement): void => {
    void box.toggle();
    // Move the focus away from a checkbox that's about to disappear.
    if (!isToolsOpen || !box.isListed) input.closest('.card')?.querySelector<HTMLElement>('.run')?.focus();
  };
  return (
    <fieldset class="rule-boxes">
      <legend>Run with your</legend>
      {shown.map((box) => (
        <label key={box.rule.kind}>
          <input
            type="checkbox"
            checked={box.isTicked.value}
            disabled={box.obstacle !== undefined}
            onChange={({ currentTarget }) => toggle(box, currentTarget)}
          />
          {box.rule.kind} (step {box.rule.step}) {box.obstacle}
        </label>
      ))}
      <p aria-live="polite" aria-atomic="true">
        {shown
          .filter(({ isTicked }) => isTicked.value)
          .flatMap(describeLeftBehind)
          .join(' ')}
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
