/** Errors for what Node.js has, and the sandbox doesn't. */

export const describeMissing = (what: string): { message: string; hint: string } => ({
  message: `The Web Worker doesn't have ${what}.`,
  hint: 'It only simulates enough of Node.js for a small HTTP server. The rest needs a WebContainer, or Node.js on your machine.',
});

/** Makes these properties throw. `names` are separated by spaces. */
export function markMissing<Owner extends object>(owner: Owner, title: string, names: string): Owner {
  for (const name of names.split(' '))
    Object.defineProperty(owner, name, {
      get() {
        throw Object.assign(new Error(), { name: 'NotAvailable' }, describeMissing(`\`${title}.${name}\``));
      },
    });
  return owner;
}
