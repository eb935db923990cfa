/**
 * Lists a network connection's messages, and shows the selected message's bytes at one protocol layer, such
 * as the TCP packet or the decrypted TLS record.
 */

import type { Layer, ListedMessage } from '@one-pod/simulator/internal/wire/capture/listing.ts';
import { Fragment, type VNode } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { explainMessage, layerTitles, phaseTitles, senders } from './explanations.ts';
import { Inspector } from './inspector.tsx';
import { indexAfterKey, indexAt, scrollToItem } from './list-navigation.ts';

interface ConnectionViewProps {
  readonly messages: readonly ListedMessage[];
  /** The index of the message to start with. */
  readonly first: number;
  readonly takesFocus: boolean;
}

export function ConnectionView({ messages, first, takesFocus }: ConnectionViewProps): VNode {
  const list = useRef<HTMLDivElement>(null);
  const layers = useRef<HTMLDivElement>(null);
  const [index, setIndex] = useState(first);
  // The reader's choice of layer applies to every message that has that layer.
  const [wantedLayer, setWantedLayer] = useState<Layer['kind']>('unmasked');
  const columns = useBytesPerRow();
  const message = messages[index];
  const layer = message?.layers.find(({ kind }) => kind === wantedLayer) ?? message?.layers[0];
  const choose = (next: number | undefined): void => {
    if (next !== undefined && messages[next]) setIndex(next);
  };

  useLayoutEffect(() => scrollToItem(list.current, index), [index]);
  useLayoutEffect(() => {
    // A narrow window hides the list, so focus the first layer button there.
    if (takesFocus)
      (list.current?.offsetParent ? list.current : layers.current?.querySelector('button'))?.focus();
  }, []);

  return (
    <div class="connection">
      <div
        ref={list}
        class="messages"
        role="listbox"
        aria-label="Messages"
        aria-activedescendant={`byte-message-${index}`}
        tabIndex={0}
        onClick={(event) => choose(indexAt(event))}
        onKeyDown={(event) => choose(indexAfterKey(event, index, messages.length))}
      >
        {messages.map((each, at) => (
          <Fragment key={at}>
            {each.phase !== messages[at - 1]?.phase && <p aria-hidden="true">{phaseTitles[each.phase]}</p>}
            <MessageOption message={each} index={at} isSelected={at === index} />
          </Fragment>
        ))}
      </div>
      <div class="chosen">
        {/* This replaces the list in a narrow window. */}
        <div class="stepper">
          <button type="button" aria-label="Previous message" onClick={() => choose(index - 1)}>
            ‹
          </button>
          <select
            aria-label="Message"
            value={index}
            onChange={({ currentTarget }) => choose(currentTarget.selectedIndex)}
          >
            {messages.map((each, at) => (
              <option key={at} value={at}>
                {labelOf(each)}
              </option>
            ))}
          </select>
          <button type="button" aria-label="Next message" onClick={() => choose(index + 1)}>
            ›
          </button>
        </div>
        <div class="summary">
          {message && <MessageSummary message={message} />}
          {/* biome-ignore lint/a11y/useSemanticElements: a fieldset has styles that we'd have to undo */}
          <div ref={layers} class="layers" role="group" aria-label="Layer">
            {message?.layers.map(({ kind }) => (
              <button
                key={kind}
                type="button"
                aria-pressed={kind === layer?.kind}
                onClick={() => setWantedLayer(kind)}
              >
                {layerTitles[kind]}
              </button>
            ))}
          </div>
        </div>
        {layer && <Inspector key={`${index} ${layer.kind} ${columns}`} layer={layer} columns={columns} />}
      </div>
    </div>
  );
}

function MessageOption(props: {
  readonly message: ListedMessage;
  readonly index: number;
  readonly isSelected: boolean;
}): VNode {
  const { message, index, isSelected } = props;
  const record = message.layers.find(({ kind }) => kind === 'record');
  const size = record ? `${record.hex.length / 2} B` : '';
  return (
    // biome-ignore lint/a11y/useFocusableInteractive: the list keeps the focus, and names this as its active descendant
    <div
      role="option"
      id={`byte-message-${index}`}
      class={isEncrypted(message) ? 'encrypted' : undefined}
      data-index={index}
      data-from={message.from}
      aria-label={`${labelOf(message)} ${size}`}
      aria-selected={isSelected}
    >
      <span>{message.name}</span>
      <small>{size}</small>
    </div>
  );
}

function MessageSummary({ message }: { readonly message: ListedMessage }): VNode {
  const facts = [
    `from ${message.from === 'server' ? 'the ' : ''}${senders[message.from]}`,
    `${(message.at / 1000).toFixed(1)} ms`,
    isEncrypted(message) ? 'encrypted' : 'not encrypted',
  ];
  return (
    <div class="about">
      <h3>
        {message.name} <small>{facts.join(' · ')}</small>
      </h3>
      <p>{explainMessage(message)}</p>
    </div>
  );
}

/** The media query for a window with room for 16 bytes per row. */
const WIDE = '(width >= 70rem)';

function useBytesPerRow(): number {
  const [isWide, setWide] = useState(() => matchMedia(WIDE).matches);
  useEffect(() => {
    const query = matchMedia(WIDE);
    const update = (): void => setWide(query.matches);
    query.addEventListener('change', update);
    return () => query.removeEventListener('change', update);
  }, []);
  return isWide ? 16 : 8;
}

const labelOf = ({ from, name }: ListedMessage): string => `${senders[from]}: ${name}`;
const isEncrypted = ({ layers }: ListedMessage): boolean => layers.some(({ kind }) => kind === 'decrypted');
