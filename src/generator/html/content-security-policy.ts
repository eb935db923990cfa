/**
 * Builds the Content-Security-Policy `<meta>` tag at the start of each page. It allows inline scripts by
 * hash, and no other origins except for WebContainers' frames. The sandbox's frame inherits the policy, so it
 * also applies to readers' programs.
 */
import { createHash } from 'node:crypto';
import { PROBE } from '../../runtime/sandbox/blocking-directive.ts';
import type { ParsedHtml } from './parsed-html.ts';

/** The origins of WebContainers' frames. A page only loads them when it starts a WebContainer. */
const WEBCONTAINERS = 'https://stackblitz.com https://*.webcontainer-api.io';

interface Exceptions {
  readonly allowsWebAssembly?: boolean;
  /** The page may show the book's other pages in frames. */
  readonly allowsOwnFrames?: boolean;
}

/** Caches the scripts' hashes, because every page allows the sandbox's large script. */
const hashesByScript = new Map<string, string>();

function hashScript(text: string): string {
  const hash = hashesByScript.get(text) ?? `'sha256-${createHash('sha256').update(text).digest('base64')}'`;
  hashesByScript.set(text, hash);
  return hash;
}

/** Builds the policy for a page. `scripts` has the exact text of each inline script. */
export function buildPolicy(
  scripts: readonly string[],
  { allowsWebAssembly, allowsOwnFrames }: Exceptions = {},
): string {
  const hashes = [...new Set(scripts)].map(hashScript);
  return [
    "default-src 'none'",
    `script-src 'self' blob: ${allowsWebAssembly ? "'wasm-unsafe-eval' " : ''}${hashes.join(' ')}`.trim(),
    // A `data:` worker has an opaque origin. The sandbox needs it in WebKit.
    "worker-src 'self' blob: data:",
    // Highlighted code and the editor use inline styles.
    "style-src 'self' 'unsafe-inline'",
    "img-src 'self' data:",
    "font-src 'self' data:",
    "connect-src 'self'",
    `frame-src ${allowsOwnFrames ? "'self' " : ''}${WEBCONTAINERS}`,
    "manifest-src 'self'",
    "form-action 'self'",
    "base-uri 'none'",
  ].join('; ');
}

/** Returns the policy for a page's inline scripts. `frame` is the inline script of the sandbox's frame. */
export function pagePolicy(page: ParsedHtml, frame: string, options?: Exceptions): string {
  const scripts = page.texts.filter(({ parent }) => parent?.name === 'script').map(({ html }) => html);
  return buildPolicy([...scripts, frame, PROBE], options);
}
