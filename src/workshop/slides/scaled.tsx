/**
 * Enlarges content whose sizes are in px and rem. The scale factor is this box's font size divided by 16 px.
 */
import type { ComponentChildren, VNode } from 'preact';
import { useRef } from 'preact/hooks';
import { useSize } from '../../browser/base/dom/use-size.ts';

export function Scaled({ children }: { readonly children: ComponentChildren }): VNode {
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const scale = box.current ? Number.parseFloat(getComputedStyle(box.current).fontSize) / 16 : 1;
  return (
    <div class="slide-scaled" ref={box}>
      {size && (
        <div
          style={{
            width: `${size.width / scale}px`,
            height: `${size.height / scale}px`,
            scale: String(scale),
          }}
        >
          {children}
        </div>
      )}
    </div>
  );
}
