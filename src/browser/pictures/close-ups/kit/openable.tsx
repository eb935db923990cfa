/**
 * Makes a Pod or a request clickable in a drawing that shows many. A click selects it as the picture's
 * subject, which is then shown in detail.
 */
import { type ComponentChildren, createContext } from 'preact';
import { useContext } from 'preact/hooks';
import { VIEW_SEPARATOR } from '../close-up.ts';

/**
 * Provides the callback that selects a subject. Undefined in a noninteractive picture, such as a card's
 * thumbnail.
 */
export const PickContext = createContext<((subject: string) => void) | undefined>(undefined);

interface Props {
  /** One of the close-up's `subjects`, such as `default/web-1`. */
  readonly subject: string;
  /** The tooltip, which is also the accessible name. */
  readonly label: string;
  /**
   * Whether this is the drawing's first `Openable`. Only the first is a tab stop, and arrow keys reach the
   * others.
   */
  readonly isFirst: boolean;
  readonly children: ComponentChildren;
}

const arrows: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1 };

export const openablesIn = (parent: Element | null): SVGElement[] => [
  ...(parent?.querySelectorAll<SVGElement>('[data-opens]') ?? []),
];

export function Openable({ subject, label, isFirst, children }: Props): ComponentChildren {
  const pick = useContext(PickContext);
  if (!pick) return <g data-opens={subject}>{children}</g>;
  return (
    // biome-ignore lint/a11y/useSemanticElements: SVG has no button element.
    <g
      role="button"
      tabindex={isFirst ? 0 : -1}
      data-opens={subject}
      onClick={() => pick(subject)}
      onKeyDown={(event) => {
        const all = openablesIn(event.currentTarget.ownerSVGElement);
        const move = arrows[event.key];
        if (move) all.at((all.indexOf(event.currentTarget) + move) % all.length)?.focus();
        else if (event.key === 'Enter' || event.key === ' ') pick(subject);
        else return;
        event.preventDefault();
        event.stopPropagation();
      }}
    >
      <title>{label}</title>
      {children}
    </g>
  );
}

/** A button in a drawing that switches to another view, such as a scheduler comparison's next round. */
export function ViewButton({
  view,
  label,
  children,
}: { readonly view: string } & Pick<Props, 'label' | 'children'>): ComponentChildren {
  const pick = useContext(PickContext);
  if (!pick) return children;
  return (
    // biome-ignore lint/a11y/useSemanticElements: SVG has no button element.
    <g
      role="button"
      tabindex={0}
      data-view={view}
      onClick={() => pick(VIEW_SEPARATOR + view)}
      onKeyDown={(event) => {
        if (event.key !== 'Enter' && event.key !== ' ') return;
        pick(VIEW_SEPARATOR + view);
        event.preventDefault();
        event.stopPropagation();
      }}
    >
      <title>{label}</title>
      {children}
    </g>
  );
}
