/**
 * Stops the browser's page translation from changing the names in a caption, so that they still match the
 * drawing.
 */
import { type ComponentChildren, cloneElement, Fragment, isValidElement, toChildArray } from 'preact';
import { untranslatedNames } from '../../base/words/untranslated-names.ts';
import { Name } from './kit/text.tsx';

/** Splits text around names. Because of the capture group, the names end up at the odd indexes. */
const aroundNames = new RegExp(`(${untranslatedNames.source})`);

const markUntranslatable = (name: string): ComponentChildren => <bdi translate={false}>{name}</bdi>;

/**
 * Sets `translate="no"` on Kubernetes terms, and on any `Name` that's a single word, such as a Pod's name.
 */
export const withMarkedNames = (caption: ComponentChildren): ComponentChildren =>
  toChildArray(caption).map((part) => {
    if (typeof part === 'string')
      return part
        .split(aroundNames)
        .map((piece, index) => (index % 2 === 0 ? piece : markUntranslatable(piece)));
    if (!isValidElement(part) || (part.type !== Fragment && part.type !== Name)) return part;
    const { children } = part.props;
    const isWord = part.type === Name && typeof children === 'string' && !/\s/.test(children);
    return cloneElement(part, {}, isWord ? markUntranslatable(children) : withMarkedNames(children));
  });
