/** The site's name and logo. Change them here if you publish your own edition. */

/** The license asks you to credit the book by this name, so footers, embeds and saved images keep it. */
export const CREDIT = 'One Pod';

export const site: { readonly name: string; readonly logo?: string } = {
  name: 'One Pod',
  // An image at the top of the folder `public`, for the header and the browser's tab.
  // logo: 'acme.svg',
};
