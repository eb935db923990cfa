/**
 * Shows a hex dump next to a list of its fields. Hovering over either highlights the matching part of the
 * other, and a click or a key selects it.
 */

import type { Layer } from '@one-pod/simulator/internal/wire/capture/listing.ts';
import type { VNode } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Field } from '#engine';
import { ByteRow, bytesOf } from './byte-row.tsx';
import { explainField, highlights } from './explanations.ts';
import { indexAfterKey, indexAt, scrollToItem } from './list-navigation.ts';

interface Position {
  readonly field: number;
  readonly byte: number;
}

export function Inspector({ layer, columns }: { readonly layer: Layer; readonly columns: number }): VNode {
  const { fields } = layer;
  const bytes = useMemo(() => bytesOf(layer), [layer]);
  const atField = (field: number): Position => ({ field, byte: fields[field]?.start ?? 0 });
  const atByte = (byte: number): Position => ({ byte, field: bytes.fieldIndexes[byte] ?? 0 });
  const list = useRef<HTMLDivElement>(null);
  const dump = useRef<HTMLDivElement>(null);
  const [chosen, setChosen] = useState(() => atField(findInitialField(fields)));
  const [pointed, setPointed] = useState<Position>();
  const place = pointed ?? chosen;
  const field = fields[place.field];

  /** Scrolls both panes to a position. Skips `except`, the pane under the pointer. */
  const scrollTo = (to: Position, except?: EventTarget | null): void => {
    if (except !== list.current) scrollToItem(list.current, to.field);
    if (except !== dump.current) scrollToItem(dump.current, to.byte);
  };
  useLayoutEffect(() => scrollTo(chosen), []);

  const createHandlers = (
    placeOf: (index: number) => Position,
    afterKey: (event: KeyboardEvent) => number | undefined,
  ) => {
    const choose = (index: number | undefined, pane?: EventTarget | null): void => {
      if (index === undefined) return;
      setChosen(placeOf(index));
      setPointed(undefined);
      scrollTo(placeOf(index), pane);
    };
    return {
      onClick: (event: MouseEvent) => choose(indexAt(event), event.currentTarget),
      onKeyDown: (event: KeyboardEvent) => choose(afterKey(event)),
      // Uses pointermove, because pointerover also fires when a key scrolls the pane under a resting mouse.
      onPointerMove(event: PointerEvent): void {
        const index = indexAt(event);
        if (event.pointerType === 'touch' || index === undefined) return;
        const next = placeOf(index);
        if (next.byte === pointed?.byte && next.field === pointed.field) return;
        setPointed(next);
        scrollTo(next, event.currentTarget);
      },
      onPointerLeave: () => setPointed(undefined),
    };
  };

  return (
    <div class="inspector">
      <div
        ref={dump}
        class="dump"
        style={`--columns: ${columns}`}
        role="slider"
        aria-label="Bytes"
        aria-valuemax={bytes.digits.length - 1}
        aria-valuenow={place.byte}
        aria-valuetext={`Byte ${place.byte} is ${bytes.digits[place.byte]}, in ${field?.name}`}
        tabIndex={0}
        {...createHandlers(atByte, (event) =>
          indexAfterKey(event, chosen.byte, bytes.digits.length, columns),
        )}
      >
        {Array.from({ length: Math.ceil(bytes.digits.length / columns) }, (_, row) => (
          <ByteRow
            key={row}
            bytes={bytes}
            start={row * columns}
            end={(row + 1) * columns}
            lit={field ?? { start: 0, end: 0 }}
            cursor={place.byte}
          />
        ))}
      </div>
      <div
        ref={list}
        class="fields"
        role="listbox"
        aria-label="Fields"
        aria-activedescendant={`byte-field-${place.field}`}
        tabIndex={0}
        {...createHandlers(atField, (event) => indexAfterKey(event, chosen.field, fields.length))}
      >
        {fields.map(({ name, value, depth }, index) => (
          // biome-ignore lint/a11y/useFocusableInteractive: the list keeps the focus, and names this as its active descendant
          <div
            key={index}
            role="option"
            id={`byte-field-${index}`}
            data-index={index}
            aria-selected={index === place.field}
            style={`--depth: ${Number(depth)}`}
          >
            <span>{name}</span> <code>{value}</code>
          </div>
        ))}
      </div>
      <div class="meaning" aria-live="polite" aria-atomic="true" tabIndex={0}>
        <Meaning fields={fields} index={place.field} />
      </div>
    </div>
  );
}

const findInitialField = (fields: readonly Field[]): number =>
  highlights.map((name) => fields.findIndex((field) => field.name === name)).find((index) => index >= 0) ?? 0;

function Meaning({
  fields,
  index,
}: {
  readonly fields: readonly Field[];
  readonly index: number;
}): VNode | null {
  const field = fields[index];
  if (!field) return null;
  const { start, end, name, value } = field;
  // A field without its own explanation gets that of the nearest field around it.
  const enclosing = fields.slice(0, index + 1).filter((each) => each.end >= end);
  const parent = enclosing.at(-2);
  return (
    <>
      <p>
        {parent && `${parent.name} › `}
        <b>{name}</b> <code>{value}</code>{' '}
        <small>{end - start === 1 ? `byte ${start}` : `bytes ${start} to ${end - 1}`}</small>
      </p>
      <p>{enclosing.map((each) => explainField(each.name)).findLast(Boolean)}</p>
    </>
  );
}
