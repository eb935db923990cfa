/** Shows a diff of two versions of a card, using the reader's preferred editor. */

import { Fragment, type VNode } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { fileIn, isYaml, splitFiles } from '../../../runtime/card-text.ts';
import { load } from '../../base/loading/load.ts';
import type { DiffOptions } from '../editor/editor.ts';
import { editorKind, loadDiff } from '../editor/load-editor.ts';
import type { Cell } from './cell.ts';
import { fileNameOf, firstFileOf } from './source.ts';

interface Props extends Omit<DiffOptions, 'parent' | 'file'> {
  readonly cell: Cell;
}

/**
 * Draws one diff for each file that differs. `original` and `modified` each contain all of a card's files.
 */
export function Diff({ cell, original, modified, label }: Props): VNode {
  const names = Object.keys({ ...splitFiles(original).others, ...splitFiles(modified).others });
  const views = [undefined, ...names].map((name) => {
    const file = name ?? firstFileOf(cell.source);
    const texts = { original: fileIn(original, name) ?? '', modified: fileIn(modified, name) ?? '' };
    return (
      texts.original !== texts.modified && (
        <Fragment key={file}>
          {names.length > 0 && <code>{fileNameOf(file)}</code>}
          <FileDiff file={file} label={label} {...texts} />
        </Fragment>
      )
    );
  });
  return <>{views}</>;
}

function FileDiff(options: Omit<DiffOptions, 'parent'> & { readonly file: string }): VNode {
  const parent = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const view = load('the comparison', () => loadDiff(editorKind({ yaml: isYaml(options.file) }))).then(
      (module) => parent.current && module.createDiff({ parent: parent.current, ...options }),
    );
    return () => void view.then((drawn) => drawn?.dispose());
  }, []);
  return <div ref={parent} class="diff" />;
}
