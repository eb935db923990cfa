/** The card of a switch's program. Its run is the story, told again. */
import { effect } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Call } from '../../../explain/questions/calls.ts';
import { instantOf } from '../../pictures/world/story/timeline.ts';
import { storeOf } from '../../state/run/store-of.ts';
import { Card } from '../../widgets/cell/card.tsx';
import { Cell } from '../../widgets/cell/cell.ts';
import { FROM_LINK } from '../../widgets/cell/origin.ts';
import { colorsOf } from '../../widgets/cell/own-card.tsx';
import type { SwitchName } from './examples.ts';
import type { PageProps, StoryPage } from './page.ts';

/** Its text is saved as the page's draft, which the switch reads before any card has loaded. */
class SwitchCell extends Cell {
  readonly #page: StoryPage;
  readonly #name: SwitchName;

  constructor(page: StoryPage, name: SwitchName, element: Element) {
    const original = page.telling.originals[name].trimEnd();
    super({ key: `story/${name}.ts`, original }, storeOf(element), () => this.#retell());
    this.#page = page;
    this.#name = name;
  }

  override async keep(): Promise<undefined> {}

  override async write(...[text, reason]: Parameters<Cell['write']>): Promise<void> {
    const draft = this.#page.drafts[this.#name];
    draft.set(`${text}\n`);
    if (this.origin.peek().kind === 'link') this.origin.value = { ...this.origin.peek(), kind: 'outside' };
    const words = 'Couldn’t save your changes in this browser.';
    this.notices.show('storage', draft.isSaved.peek() ? undefined : { tone: 'warning', words });
    await super.write(text, reason);
  }

  override get errors(): Cell['errors'] {
    return this.#page.telling.errors.value.flatMap(({ program, line, column = 1, message }) =>
      program === this.#name && line ? { message, line, column } : [],
    );
  }

  async #retell(): Promise<void> {
    const { telling } = this.#page;
    const text = this.text.peek();
    this.say('Running…', 'running');
    const isTold = await telling.setProgram(this.#name, `${text}\n`);
    if (text !== this.text.peek()) return;
    const error = telling.errors.peek().find(({ program }) => program === this.#name);
    const words = `Your ${this.#name} ${error?.trouble}${error?.line ? ` in line ${error.line}` : ''}. ${error?.message}`;
    this.panel.value = error && <p role="alert">{words}</p>;
    if (error || !isTold) this.say('Failed', 'failed');
    else this.say('Done', 'done');
  }

  /** Keeps the list of calls in step with the story, and lights the one that the picture is playing. */
  follow(): () => void {
    const { telling, script, clock } = this.#page;
    const kinds: readonly Call['kind'][] = this.#name === 'webhook' ? ['webhook'] : ['filter', 'score'];
    const stopListing = effect(() => {
      this.calls.value =
        telling.story.value.calls
          ?.filter(({ kind }) => kinds.includes(kind))
          .map((call, id) => ({ ...call, id })) ?? [];
      this.callsOf.value = telling.premise.value.programs[this.#name]?.slice(0, -1) ?? '';
    });
    const stopLighting = effect(() => {
      const { timeline, pod } = script.value;
      const share = instantOf(timeline, telling.scene.value, clock.time.value).share(
        this.#name === 'plugin' ? 'score' : 'hook',
      );
      const own = this.calls.value.filter(({ object }) => object === pod?.name);
      this.playingCall.value = share > 0 ? own[Math.floor(share * own.length)]?.id : undefined;
    });
    return () => {
      stopListing();
      stopLighting();
      this.cancelRerun();
    };
  }
}

type Props = PageProps & { readonly name: SwitchName; readonly source: string };

export function ProgramCard({ page, name, source }: Props): ComponentChildren {
  const element = useRef<HTMLDivElement>(null);
  const [cell, setCell] = useState<SwitchCell | undefined>(undefined);
  const colors = useMemo(() => colorsOf(page.telling.originals[name]), []);
  useLayoutEffect(() => {
    const created = new SwitchCell(page, name, element.current as Element);
    created.text.value = source.replace(/\n$/, '');
    // A program that's neither the reader's nor the book's came with a link.
    if (![page.drafts[name].text.peek(), page.telling.originals[name]].includes(source))
      created.origin.value = FROM_LINK;
    setCell(created);
    return created.follow();
  }, []);
  return (
    <div ref={element} class="program">
      <one-pod-cell>
        <div class="card">{cell && <Card cell={cell} colors={colors} />}</div>
      </one-pod-cell>
    </div>
  );
}
