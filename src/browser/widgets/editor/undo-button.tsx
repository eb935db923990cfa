/** The Undo button of an editor that has no card, such as the Lab's. It takes back the draft's last replacement. */
import type { VNode } from 'preact';
import type { Draft } from '../../state/saved-work/draft.ts';
import { undoLabelOf } from '../../state/saved-work/replacement.ts';

interface Props {
  readonly draft: Draft;
  readonly class: string;
}

export function UndoButton({ draft, class: className }: Props): VNode | undefined {
  const { replacement } = draft;
  return (
    replacement && (
      <button type="button" class={className} onClick={() => draft.undo()}>
        {undoLabelOf(replacement.name)}
      </button>
    )
  );
}
