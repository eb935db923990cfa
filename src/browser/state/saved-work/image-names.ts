/** Finds and changes the names of the images in an agenda's text. The text doesn't have to be valid YAML. */

/** Matches the address in `![text](address)` or `[label]: address`, which may be in angle brackets. */
const ADDRESS = /(\]\( *)(<[^<>\n]+>|(?:[^\s()\\]|\([^\s()]*\))+)|(\]: *)(<[^<>\n]+>|[^\s"',}\\]+)/g;

/**
 * Turns a file's path into a name that needs no escaping in Markdown or YAML, and that every file system can
 * hold. For example, `images/Our Logo.PNG` becomes `our-logo.png`.
 */
export const normalizeImageName = (path: string): string =>
  (path.split(/[/\\]/).at(-1) as string)
    .toLowerCase()
    .normalize()
    .replace(/[^\p{L}\p{M}\p{N}._]+/gu, '-')
    .replace(/-(?=\.)|^[-.]+/g, '') || 'image';

/** Returns the name of the image at a Markdown address. A URL has no name, because slides fetch nothing. */
export function imageNameOf(address: string): string | undefined {
  if (/^(?:[a-z][a-z\d+.-]+:|\/\/)/i.test(address)) return undefined;
  try {
    return normalizeImageName(decodeURIComponent(address));
  } catch {
    return normalizeImageName(address); // The address has a literal percent sign.
  }
}

const nameInMatch = (address: string): string => imageNameOf(address.replace(/^<(.*)>$/, '$1')) ?? '';

/** Lists the names that a text may use as images. The list also has the addresses of ordinary links. */
export const listImageNames = (text: string): Set<string> =>
  new Set(Array.from(text.matchAll(ADDRESS), (match) => nameInMatch(match[2] ?? (match[4] as string))));

/** Replaces each name that's a key of `newNames`, and leaves the rest of the text as it is. */
export const renameImages = (text: string, newNames: ReadonlyMap<string, string>): string =>
  text.replace(ADDRESS, (whole, inlineStart?: string, inline?: string, start?: string, address?: string) => {
    const newName = newNames.get(nameInMatch(inline ?? (address as string)));
    return newName ? `${inlineStart ?? start}${newName}` : whole;
  });
