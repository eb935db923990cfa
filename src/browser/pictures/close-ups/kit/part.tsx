/** Names a part of a drawing, so that the picture can outline it when the reader's edit has changed it. */
import { type ComponentChildren, type Context, createContext } from 'preact';
import { useContext, useLayoutEffect, useRef } from 'preact/hooks';

/** The names of the parts to outline. */
export const OutlinedParts: Context<readonly string[] | undefined> = createContext<
  readonly string[] | undefined
>(undefined);

interface PartProps {
  readonly name: string | undefined;
  /** The gap between the part and its outline. */
  readonly padding?: number;
  readonly children: ComponentChildren;
}

export function Part(props: PartProps): ComponentChildren {
  const outlined = useContext(OutlinedParts);
  return props.name && outlined?.includes(props.name) ? <Outlined {...props} /> : props.children;
}

function Outlined({ name, padding = 3, children }: PartProps): ComponentChildren {
  const content = useRef<SVGGElement>(null);
  const outline = useRef<SVGRectElement>(null);
  useLayoutEffect(() => {
    const { x = 0, y = 0, width = 0, height = 0 } = content.current?.getBBox() ?? {};
    // A part that the animation hasn't reached is empty, and gets no outline.
    const gap = width > 0 ? padding : 0;
    const box = { x: x - gap, y: y - gap, width: width + 2 * gap, height: height + 2 * gap };
    for (const [attribute, value] of Object.entries(box))
      outline.current?.setAttribute(attribute, `${value}`);
  });
  return (
    <>
      <g ref={content}>{children}</g>
      <rect ref={outline} data-outlines={name} rx="8" fill="none" stroke="var(--outline)" stroke-width="3" />
    </>
  );
}
