/**
 * Adapts a rendered guide to the site. This isn't a Markdown plugin, because Astro caches rendered Markdown, and the
 * links depend on the build's settings.
 */
import { posix } from 'node:path';
import { guideFile, guidePath, guides } from '../content/guides.ts';
import { fileAddress } from '../content/site.ts';

interface Addresses {
  /** The path of the book's title page. */
  readonly base: string;
  readonly repository?: string | undefined;
}

const fileLinks = /<a href="(?![a-z]+:|\/)([^"#]+)(#[^"]*)?"[^>]*>(.*?)<\/a>/gs;
/** A page's path as inline code, such as `/why/`. Links match too, so that no link gets another inside it. */
const pagePaths = /<a\b.*?<\/a>|<code>\/((?:[\w-]+\/)+)<\/code>/gs;

/**
 * Rewrites a guide's links. Links to other guides stay on the site. Links to other files lead to the
 * repository, or become plain text if none is configured.
 */
export function withSiteLinks(html: string, { base, repository }: Addresses): string {
  return html
    .replace(fileLinks, (_link, target: string, hash: string | undefined, linkText: string) => {
      const file = posix.join('docs', target);
      const guide = guides.find(({ name }) => guideFile(name) === file);
      const address = guide ? base + guidePath(guide.name) : repository && fileAddress(repository, file);
      return address ? `<a href="${address}${hash ?? ''}">${linkText}</a>` : linkText;
    })
    .replace(pagePaths, (whole, path?: string) => (path ? `<a href="${base}${path}">${whole}</a>` : whole));
}

/**
 * Removes the title, and wraps each `h2` and its text in a `<section>`, which becomes a separate search
 * result.
 */
export function wrapInSections(html: string): string {
  return html
    .replace(/<h1\b.*?<\/h1>/s, '')
    .replace(/<h2 id="([^"]+)">(.*?)(?=<h2 |$)/gs, '<section id="$1"><h2>$2</section>');
}
