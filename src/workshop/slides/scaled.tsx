import type { ComponentChildren, VNode } from 'preact';
import { useRef } from 'preact/hooks';
import { useSize } from '../../browser/base/dom/use-size.ts';

interface Props {
  /** A function gets the size that its content has to fill before it's enlarged. */
  readonly children: ComponentChildren | ((size: { width: number; height: number }) => ComponentChildren);
}

/** Enlarges content whose sizes are in px and rem. The scale factor is this box's font size divided by 16 px. */
export function Scaled({ children }: Props): VNode {
  const box = useRef<HTMLDivElement>(null);
  const outer = useSize(box);
  const scale = box.current ? Number.parseFloat(getComputedStyle(box.current).fontSize) / 16 : 1;
  const size = outer && { width: outer.width / scale, height: outer.height / scale };
  return (
    <div class="slide-scaled" ref={box}>
      {size && (
        <div style={{ width: `${size.width}px`, height: `${size.height}px`, scale: String(scale) }}>
          {typeof children === 'function' ? children(size) : children}
        </div>
      )}
    </div>
  );
}
