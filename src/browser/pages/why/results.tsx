/** Lists the Pods in the reader's cluster export, and explains why the selected one is pending. */
import type { VNode } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { formatAnswer } from '../../../explain/why/answer-text.ts';
import { count, formatList } from '../../../explain/words.ts';
import { TextWithCode } from '../../base/code/text-with-code.tsx';
import { AnswerView } from './answer-view.tsx';
import { CopyButton } from './command.tsx';
import type { Overview } from './session.ts';
import type { PodEntry, PodList, WhyStore } from './why-store.ts';

export function Results({ store }: { readonly store: WhyStore }): VNode | null {
  const results = useRef<HTMLDivElement>(null);
  const title = useRef<HTMLHeadingElement>(null);
  const answerArea = useRef<HTMLDivElement>(null);
  const [overview, list, chosen] = [store.overview.value, store.list.value, store.chosen.value];
  useLayoutEffect(() => {
    if (!overview) return;
    title.current?.focus({ preventScroll: true });
    results.current?.scrollIntoView();
  }, [overview]);
  if (!overview || !list) return null;
  const answer = chosen?.answer.value;
  const book = new URL('../../', location.href).href;
  return (
    <div ref={results} data-part="results">
      <div class="controls">
        <h2 ref={title} data-part="title" tabIndex={-1}>
          {titleOf(overview)}
        </h2>
        {overview.pods > 1 && (
          <input
            data-part="search"
            type="search"
            aria-label="Find a Pod by name"
            placeholder="Find a Pod by name"
            autocomplete="off"
            spellcheck={false}
            autoCorrect="off"
            autocapitalize="off"
            value={store.search.value}
            onInput={({ currentTarget }) => store.find(currentTarget.value)}
          />
        )}
        <button type="button" class="button" onClick={() => store.clear()}>
          Start over
        </button>
      </div>
      <p class="label" data-part="source">
        {describeSource(overview)}
      </p>
      <div data-part="pods">
        {list.entries.map((entry, index) => (
          <PodButton
            key={index}
            entry={entry}
            isChosen={entry === chosen}
            onClick={() => store.choose(entry)}
          />
        ))}
      </div>
      <p class="label" data-part="more" aria-live="polite" aria-atomic="true">
        {describeUnlistedPods(list)}
      </p>
      <div ref={answerArea} class="answer" data-part="answer" aria-live="polite">
        {answer ? (
          <AnswerView key={`${chosen.pod.namespace}/${chosen.pod.name}`} answer={answer} book={book} />
        ) : (
          chosen && <p class="label">Running the scheduler…</p>
        )}
      </div>
      {answer && <CopyButton label="Copy answer" text={formatAnswer(answer, book)} shownIn={answerArea} />}
    </div>
  );
}

function PodButton(props: {
  readonly entry: PodEntry;
  readonly isChosen: boolean;
  readonly onClick: () => void;
}): VNode {
  const { pod, answer } = props.entry;
  return (
    <button type="button" aria-pressed={props.isChosen} onClick={props.onClick}>
      <span>
        <code>{pod.name}</code>{' '}
        <small>
          in {pod.namespace}
          {pod.alike > 0 && `, and ${pod.alike} more like it`}
        </small>
      </span>{' '}
      <span>
        <TextWithCode of={answer.value?.title ?? '…'} />
      </span>
    </button>
  );
}

function titleOf({ pods, waiting }: Overview): string {
  if (pods === 0) return 'Now add your Pods';
  return waiting === 0
    ? 'No Pods are pending'
    : `${count(waiting, 'Pod')} ${waiting === 1 ? 'is' : 'are'} waiting`;
}

function describeSource({ isCutOff, files, nodes, pods, hasConfiguration }: Overview): string {
  const contents = [
    count(nodes, 'node'),
    count(pods, 'Pod'),
    ...(hasConfiguration ? ['your scheduler’s configuration'] : []),
  ];
  return `Found ${formatList(contents)} in ${formatList(files) || 'the example'}.${isCutOff ? ' The file seems to be cut off.' : ''}`;
}

function describeUnlistedPods({ search, entries, more }: PodList): string | undefined {
  if (more > 0) return `And ${count(more, 'more Pod')}, which you can find by name.`;
  return search !== '' && entries.length === 0 ? 'No Pod has that name.' : undefined;
}
