/**
 * The Content-Security-Policy that each built page carries, in a `<meta>` at its very beginning: scripts by their
 * hashes, nothing from anywhere else. The sandbox's frame inherits it, so it holds for cells too.
 */
import { createHash } from 'node:crypto';
import { inlineScript } from '../../runtime/sandbox/frame-document.ts';
import { PROBE } from '../../runtime/sandbox/policy-in-the-way.ts';

/** Where the frames of WebContainers come from. Reading the book never loads one. */
const WEBCONTAINERS = 'https://stackblitz.com https://*.webcontainer-api.io';

interface Exceptions {
  readonly allowsWebAssembly?: boolean;
  /** The page may show the book's other pages in frames. */
  readonly allowsOwnFrames?: boolean;
}

/** The policy of a page with these inline scripts; a script is its exact text between the tags. */
export function policyFor(
  scripts: readonly string[],
  { allowsWebAssembly, allowsOwnFrames }: Exceptions = {},
): string {
  const hashes = [...new Set(scripts)].map(
    (text) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`,
  );
  return [
    "default-src 'none'",
    `script-src 'self' blob: ${allowsWebAssembly ? "'wasm-unsafe-eval' " : ''}${hashes.join(' ')}`.trim(),
    // A `data:` worker has an opaque origin. The sandbox needs it in WebKit.
    "worker-src 'self' blob: data:",
    // Highlighted code and the editor set styles as they go.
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

const inlineScripts = /<script(?![^>]*\ssrc=)[^>]*>([\s\S]*?)<\/script>/g;

/** The page with its policy; `frame` is the script of the sandbox's frame. */
export function withPolicy(html: string, frame: string, options?: Exceptions): string {
  const own = [...html.matchAll(inlineScripts)].map(([, text = '']) => text);
  const policy = policyFor([...own, inlineScript(frame), PROBE], options);
  return html.replace(
    /<head[^>]*>(?:\s*<meta charset[^>]*>)?/,
    (head) => `${head}<meta http-equiv="Content-Security-Policy" content="${policy}">`,
  );
}
