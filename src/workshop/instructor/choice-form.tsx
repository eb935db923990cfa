/** The checkboxes with which the instructor chooses the steps and mysteries that the class sees. */
import type { ComponentChildren, VNode } from 'preact';
import type { ClassMystery, ClassPlan } from '../protocol/contents.ts';
import type { ContentChoice } from '../protocol/lesson.ts';

interface ChoiceFormProps {
  readonly plan: ClassPlan;
  readonly choice: ContentChoice;
  readonly onChoose: (choice: ContentChoice) => void;
}

export function ChoiceForm({ plan, choice, onChoose }: ChoiceFormProps): VNode {
  const { hiddenSteps, hiddenMysteries } = choice;
  const showSteps = (steps: ClassPlan['steps']) => (isShown: boolean) => {
    const numbers = steps.map(({ number }) => number);
    onChoose({
      hiddenMysteries,
      hiddenSteps: updateHidden(hiddenSteps, numbers, isShown).sort((a, b) => a - b),
    });
  };
  const showMysteries = (mysteries: readonly ClassMystery[]) => (isShown: boolean) => {
    const ids = mysteries.map(({ id }) => id);
    onChoose({ hiddenSteps, hiddenMysteries: updateHidden(hiddenMysteries, ids, isShown) });
  };
  const mysteryList = (mysteries: readonly ClassMystery[]): VNode => (
    <ul role="list">
      {mysteries.map((mystery) => (
        <li key={mystery.id}>
          <Checkbox isChecked={!hiddenMysteries.includes(mystery.id)} onShow={showMysteries([mystery])}>
            {mystery.title.replaceAll('`', '')}
          </Checkbox>
          <small>{mystery.difficulty}</small>
          <a
            href={`../mysteries/play/#${mystery.id}`}
            target="_blank"
            rel="noopener"
            aria-label={`Open ${mystery.title}`}
          >
            Open
          </a>
        </li>
      ))}
    </ul>
  );
  const chapterGroup = (chapter: string): VNode => {
    const steps = plan.steps.filter((step) => step.chapter === chapter);
    return (
      <Group key={chapter} title={chapter} onShow={showSteps(steps)}>
        <ul role="list">
          {steps.map((step) => (
            <li key={step.number}>
              <Checkbox isChecked={!hiddenSteps.includes(step.number)} onShow={showSteps([step])}>
                {step.number}. {step.title}
              </Checkbox>
            </li>
          ))}
        </ul>
      </Group>
    );
  };
  return (
    <div data-part="choice">
      {plan.own.length > 0 && (
        <Group title="Your mysteries" class="own" onShow={showMysteries(plan.own)}>
          {mysteryList(plan.own)}
        </Group>
      )}
      <Group title="Steps" onShow={showSteps(plan.steps)}>
        <div class="chapters">{[...new Set(plan.steps.map(({ chapter }) => chapter))].map(chapterGroup)}</div>
      </Group>
      <Group title="The book’s mysteries" onShow={showMysteries(plan.mysteries)}>
        {mysteryList(plan.mysteries)}
      </Group>
    </div>
  );
}

/** Returns `hidden` with `items` removed (if `isShown`) or added. */
const updateHidden = <Item,>(hidden: readonly Item[], items: readonly Item[], isShown: boolean): Item[] =>
  isShown ? hidden.filter((item) => !items.includes(item)) : [...new Set([...hidden, ...items])];

interface ToggleProps {
  readonly onShow: (isShown: boolean) => void;
  readonly children: ComponentChildren;
}

const Checkbox = ({ isChecked, onShow, children }: ToggleProps & { readonly isChecked: boolean }): VNode => (
  <label>
    <input
      type="checkbox"
      checked={isChecked}
      onChange={({ currentTarget }) => onShow(currentTarget.checked)}
    />
    <span>{children}</span>
  </label>
);

function Group(props: ToggleProps & { readonly title: string; readonly class?: string }): VNode {
  const { title, onShow, children } = props;
  return (
    <fieldset class={props.class}>
      <legend>
        <b>{title}</b>
        <button type="button" aria-label={`All: ${title}`} onClick={() => onShow(true)}>
          All
        </button>
        <button type="button" aria-label={`None: ${title}`} onClick={() => onShow(false)}>
          None
        </button>
      </legend>
      {children}
    </fieldset>
  );
}
