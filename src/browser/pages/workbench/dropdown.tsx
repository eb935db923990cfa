/**
 * A dropdown menu on a workbench. Pressing a top-level button in it closes it, but using a nested control
 * doesn't.
 */
import type { ComponentChildren, RenderableProps, VNode } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { closeWhenLeft } from '../../base/dom/close-when-left.ts';

interface Props {
  readonly class: string;
  readonly label: ComponentChildren;
}

export function Dropdown({ class: name, label, children }: RenderableProps<Props>): VNode {
  const menu = useRef<HTMLDetailsElement>(null);
  useEffect(() => closeWhenLeft(menu.current as HTMLDetailsElement), []);
  const close = ({ target }: Event): void => {
    if (!(target as Element).closest('.dropdown > div > button')) return;
    menu.current?.removeAttribute('open');
    menu.current?.querySelector('summary')?.focus();
  };
  return (
    <details ref={menu} class={`dropdown ${name}`} onClickCapture={close}>
      <summary>{label}</summary>
      <div>{children}</div>
    </details>
  );
}
