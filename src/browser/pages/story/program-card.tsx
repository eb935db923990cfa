/**
 * The editor card for the story's webhook or scoring plugin. Running the card reruns the story with its code.
 */
import { computed } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { ReaderCall } from '../../../explain/questions/calls.ts';
import { instantOf } from '../../pictures/world/story/timeline.ts';
import { storeOf } from '../../state/run/store-of.ts';
import { storyFileOf, storyKey, textOfStoryFile } from '../../state/saved-work/text-keys.ts';
import { CardButtons, CardText, CardTypeProblem } from '../../widgets/cell/card.tsx';
import { CardCalls } from '../../widgets/cell/card-output.tsx';
import { Cell } from '../../widgets/cell/cell.ts';
import { tokenizeLines } from '../../widgets/cell/custom-card.tsx';
import type { CardKind } from '../../widgets/cell/kind.ts';
import type { SwitchName } from './examples.ts';
import type { PageProps, StoryPage } from './page.ts';

function createCell(page: StoryPage, name: SwitchName, element: Element): Cell {
  const { storyStore } = page;
  const source = { key: storyKey(name), original: textOfStoryFile(storyStore.originals[name]) };
  const kind: CardKind = {
    dropsWaitForRun: true,
    findErrors: () =>
      storyStore.errors.value.flatMap(({ program, line, column = 1, message }) =>
        program === name && line ? { message, line, column } : [],
      ),
  };
  return new Cell(source, storeOf(element), (edited) => rerunStory(edited, page, name), {
    kind,
    draft: page.drafts[name],
  });
}

/**
 * While the card has someone else's code, shows a notice that restores the reader's. Returns a cleanup
 * function.
 */
function offerOwnProgram(cell: Cell, name: SwitchName): () => void {
  const { draft, origin, notices } = cell;
  const replaced = computed(() => (origin.value.kind === 'own' ? undefined : draft.ownText));
  return replaced.subscribe((ownText) => {
    if (ownText === undefined || ownText === cell.source.original) return notices.show('own', undefined);
    notices.show('own', {
      tone: 'plain',
      message: `This ${name} came from a link or a file. Your own is saved.`,
      actions: [{ label: 'Show my own program', press: () => cell.replace('restore', ownText) }],
    });
  });
}

async function rerunStory(cell: Cell, page: StoryPage, name: SwitchName): Promise<void> {
  const { storyStore } = page;
  const text = cell.text.peek();
  cell.showStatusText('Running…', 'running');
  const hasSucceeded = await storyStore.setProgram(name, storyFileOf(text));
  if (text !== cell.text.peek()) return;
  const error = storyStore.errors.peek().find(({ program }) => program === name);
  const message = `Your ${name} ${error?.summary}${error?.line ? ` in line ${error.line}` : ''}. ${error?.message}`;
  cell.runs.showPanel(error && <p role="alert">{message}</p>);
  if (error || !hasSucceeded) cell.showStatusText('Failed', 'failed');
  else cell.showStatusText('Done', 'done');
}

/** Gives the card the story's calls of its webhook or plugin, and the one that the picture is playing. */
function followStory(cell: Cell, { storyStore, script, clock }: StoryPage, name: SwitchName): void {
  const kinds: readonly ReaderCall['kind'][] = name === 'webhook' ? ['webhook'] : ['filter', 'score'];
  const listed = computed(() => ({
    calls: (storyStore.story.value.calls ?? [])
      .filter(({ kind }) => kinds.includes(kind))
      .map((call, id) => ({ ...call, id })),
    code: textOfStoryFile(storyStore.premise.value.programs[name] ?? ''),
  }));
  const playingCall = computed(() => {
    const { timeline, pod } = script.value;
    const share = instantOf(timeline, storyStore.scene.value, clock.time.value).share(
      name === 'plugin' ? 'score' : 'hook',
    );
    const podCalls = listed.value.calls.filter(({ object }) => object === pod?.name);
    return share > 0 ? podCalls[Math.floor(share * podCalls.length)]?.id : undefined;
  });
  cell.playback.follow({ listed, playingCall });
}

type Props = PageProps & { readonly name: SwitchName };

export function ProgramCard({ page, name }: Props): ComponentChildren {
  const element = useRef<HTMLDivElement>(null);
  const [cell, setCell] = useState<Cell | undefined>(undefined);
  const colors = useMemo(() => tokenizeLines(page.storyStore.originals[name]), []);
  useLayoutEffect(() => {
    const created = createCell(page, name, element.current as Element);
    setCell(created);
    followStory(created, page, name);
    return created.runs.stopFollowingDraft;
  }, []);
  useLayoutEffect(() => cell && offerOwnProgram(cell, name), [cell]);
  return (
    <div ref={element} class="program">
      <one-pod-cell>
        <div class="card">
          {cell && (
            <>
              <CardText cell={cell} colors={colors} />
              <CardCalls cell={cell} />
              <CardButtons cell={cell} />
              <CardTypeProblem cell={cell} />
            </>
          )}
        </div>
      </one-pod-cell>
    </div>
  );
}
