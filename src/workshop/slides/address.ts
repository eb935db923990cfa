/** Where the room finds the book. */
import { runtimeFolder } from '../../browser/state/run/runtime-folder.ts';
import type { SlideProps } from './slide-props.ts';

export const bookFolder: URL = new URL('../', runtimeFolder);

const ONLY_HERE = /^(?:|(?:.*\.)?localhost|127(?:\.\d+){3}|\[::1\]|0\.0\.0\.0)$/;

/** Undefined if the book has no address that works on another computer. */
export const addressOf = (
  { room, catalog }: Pick<SlideProps, 'room' | 'catalog'>,
  folder = bookFolder,
): string | undefined =>
  room?.address ||
  (folder.protocol === 'file:' || ONLY_HERE.test(folder.hostname) ? catalog.publicAddress : folder.href);

/** An address as people type it. */
export const shortAddress = (address: string): string => address.replace(/^https?:\/\/|\/$/g, '');
