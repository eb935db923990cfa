/**
 * Stores the images of an instructor's agendas. They have a database of their own, because an agenda's text is
 * copied into each revision. A name never gets another image, so earlier revisions keep their pictures.
 */
import { type ReadonlySignal, signal } from '@preact/signals';
import { type IDBPObjectStore, openDB } from 'idb';
import type { SavedImage } from './image-data.ts';
import { runAndCommit } from './run-and-commit.ts';

/** The name of the database, and of the BroadcastChannel that announces its changes. */
const DATABASE = 'one-pod.images';

export type ImagesByName = ReadonlyMap<string, SavedImage>;

const images = signal<ImagesByName>(new Map());

/** The saved images. It's empty until `watchImages` has loaded them. */
export const savedImages: ReadonlySignal<ImagesByName> = images;

let channel: BroadcastChannel | undefined;

async function withStore<T>(
  use: (store: IDBPObjectStore<unknown, ['images'], 'images', 'readwrite'>) => Promise<T>,
): Promise<T> {
  const database = await openDB(DATABASE, 1, {
    upgrade: (created) => void created.createObjectStore('images', { keyPath: 'name' }),
  });
  const transaction = database.transaction('images', 'readwrite');
  return runAndCommit(transaction, ({ store }) => use(store)).finally(() => database.close());
}

/** Reads all images. If the browser has no storage, there are none. */
export const loadImages = (): Promise<SavedImage[]> => withStore((store) => store.getAll()).catch(() => []);

async function refresh(): Promise<void> {
  images.value = new Map((await loadImages()).map((image) => [image.name, image]));
}

/** Loads `savedImages`, and keeps it up to date with the changes in other windows. */
export function watchImages(): Promise<void> {
  channel ??= Object.assign(new BroadcastChannel(DATABASE), { onmessage: refresh });
  return refresh();
}

function announceChange(): Promise<void> {
  const sender = channel ?? new BroadcastChannel(DATABASE);
  sender.postMessage('changed');
  if (sender !== channel) sender.close();
  return refresh();
}

/**
 * Saves all of the images, or throws an error for the reader and saves none. An image that's already saved
 * keeps its saved name, and a name that's taken gets a number, as in `logo-2.png`.
 * @returns the name under which each image is saved, in the same order
 */
export async function saveImages(incoming: readonly SavedImage[]): Promise<string[]> {
  const all = await loadImages();
  const savedCount = all.length;
  const names = incoming.map((image) => {
    const same = all.find(({ url }) => url === image.url);
    if (same) return same.name;
    let { name } = image;
    for (let number = 2; all.some((each) => each.name === name); number++)
      name = image.name.replace(/(\.[^.]*)?$/, `-${number}$1`);
    all.push({ ...image, name });
    return name;
  });
  try {
    if (all.length > savedCount)
      await withStore((store) => Promise.all(all.slice(savedCount).map((image) => store.add(image))));
  } catch {
    throw new Error('Your browser couldn’t save the images. It may be out of room, or in a private window.');
  }
  await announceChange();
  return names;
}

/** Saves images that a text already refers to. Returns the names that have to change in that text. */
export async function importImages(incoming: readonly SavedImage[]): Promise<Map<string, string>> {
  const names = incoming.length > 0 ? await saveImages(incoming) : [];
  return new Map(
    incoming.flatMap(({ name }, at) => (names[at] === name ? [] : [[name, names[at] as string]])),
  );
}

export async function deleteImages(): Promise<void> {
  // If the database can't be opened, the browser has saved no images.
  await withStore((store) => store.clear()).catch(() => undefined);
  await announceChange();
}
