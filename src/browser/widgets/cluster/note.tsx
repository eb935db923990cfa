/** Draws a note in the log, which says where the compact cluster differs from Kubernetes. */
import type { VNode } from 'preact';
import type { Note } from '../../../compact/driver/store-log.ts';
import { TextWithCode } from '../../base/code/text-with-code.tsx';

/** @param offer leads to a full cluster, and follows the note if its command needs one */
export const drawNote = ({ words, needsPlayground }: Note, offer?: VNode): VNode => (
  <p class="aside">
    <TextWithCode of={words} /> {needsPlayground && offer}
  </p>
);
