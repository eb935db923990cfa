/** Draws a note in the log, which says where the compact cluster differs from Kubernetes. */
import type { VNode } from 'preact';
import type { Note } from '../../../compact/driver/store-log.ts';
import { TextWithCode } from '../../base/code/text-with-code.tsx';

/** @param root the relative path from the page to the title page */
export const drawNote = ({ words, needsPlayground }: Note, root = '../../'): VNode => (
  <p class="aside">
    <TextWithCode of={words} />{' '}
    {needsPlayground && (
      <>
        For a full cluster, use <a href={`${root}playground/`}>the Playground</a>.
      </>
    )}
  </p>
);
