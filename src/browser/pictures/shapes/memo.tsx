/** Keeps a drawing from being rebuilt in every frame. */
import { Component, type ComponentChildren, type ComponentType, isValidElement } from 'preact';

/** Memoizes a component, comparing its props deeply. Props can be plain data or JSX elements. */
export function memo<Props extends object>(draw: (props: Props) => ComponentChildren): ComponentType<Props> {
  return class extends Component<Props> {
    override shouldComponentUpdate(next: Props): boolean {
      return !isEqual(this.props, next);
    }
    override render(): ComponentChildren {
      return draw(this.props);
    }
  };
}

function isEqual(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || !a || !b) return false;
  if (isValidElement(a))
    return isValidElement(b) && a.type === b.type && a.key === b.key && isEqual(a.props, b.props);
  const keys = Object.keys(a) as (keyof typeof a)[];
  return keys.length === Object.keys(b).length && keys.every((key) => isEqual(a[key], b[key]));
}
