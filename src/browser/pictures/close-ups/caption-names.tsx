/** Keeps the names in a caption as the drawing has them, when a browser translates the page. */
import { type ComponentChildren, cloneElement, Fragment, isValidElement, toChildArray } from 'preact';
import { untranslatedNames } from '../../base/words/untranslated-names.ts';
import { Name } from './kit/text.tsx';

/** With a group in the pattern, every second piece of a split is a name. */
const aroundNames = new RegExp(`(${untranslatedNames.source})`);

const marked = (name: string): ComponentChildren => <bdi translate={false}>{name}</bdi>;

/** Marks Kubernetes' names, and any `Name` that's a single word, such as a Pod's or a plugin's. */
export const withMarkedNames = (caption: ComponentChildren): ComponentChildren =>
  toChildArray(caption).map((part) => {
    if (typeof part === 'string')
      return part.split(aroundNames).map((piece, index) => (index % 2 === 0 ? piece : marked(piece)));
    if (!isValidElement(part) || (part.type !== Fragment && part.type !== Name)) return part;
    const { children } = part.props;
    const isWord = part.type === Name && typeof children === 'string' && !/\s/.test(children);
    return cloneElement(part, {}, isWord ? marked(children) : withMarkedNames(children));
  });
