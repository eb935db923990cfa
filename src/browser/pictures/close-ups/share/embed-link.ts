/**
 * Builds and parses the URL of an embedded close-up. Its fragment has the settings that differ from the
 * book's: `embed/score/v3/#v=3&settings={"weight":3}`. Other people's pages contain these URLs.
 */

import {
  isSameSetting,
  type Places,
  readSettings,
  type Setting,
  type Settings,
  withSettings,
} from '../settings.ts';

const VERSION = '3';
const SETTING_LENGTH_MAX = 500;

export function embedAddress(page: string, original: string, program: string, places: Places): string {
  const before = readSettings(original, places);
  const changed = Object.entries(readSettings(program, places)).filter(
    ([name, value]) => Object.hasOwn(before, name) && !isSameSetting(value, before[name]),
  );
  if (changed.length === 0) return page;
  return `${page}#${new URLSearchParams({ v: VERSION, settings: JSON.stringify(Object.fromEntries(changed)) })}`;
}

const escapeAttribute = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('<', '&lt;');

/** Returns the `<iframe>` HTML for the reader to paste into their own page. */
export const iframeFor = (address: string, title: string): string =>
  `<iframe src="${escapeAttribute(address)}" title="${escapeAttribute(title)}" width="720" height="740" loading="lazy" style="max-width:100%;border:0;border-radius:12px"></iframe>`;

/**
 * Parses the settings in a URL fragment. It's untrusted, so a value must be short and have the same type as
 * its default.
 */
export function parseFragmentSettings(fragment: string, defaults: Settings): Settings {
  const parameters = new URLSearchParams(fragment.replace(/^#/, ''));
  if (parameters.get('v') !== VERSION) return {};
  const requested = parseObject(parameters.get('settings') ?? '');
  return Object.fromEntries(
    Object.entries(defaults).flatMap(([name, defaultValue]) => {
      const value = requested[name];
      return canReplace(value, defaultValue) ? [[name, value]] : [];
    }),
  );
}

/** Builds the text that an embed runs, by applying the fragment's settings to `original`. */
export function buildEmbedProgram(fragment: string, original: string, places: Places): string {
  const defaults = defaultsOf(original, places);
  return withSettings(original, { ...defaults, ...parseFragmentSettings(fragment, defaults) }, places);
}

/** Returns the default settings, including those that only exist while `busyDay` is switched on. */
const defaultsOf = (original: string, places: Places): Settings => ({
  ...readSettings(withSettings(original, { busyDay: true }, places), places),
  ...readSettings(original, places),
});

function parseObject(json: string): Readonly<Record<string, unknown>> {
  try {
    return Object(JSON.parse(json));
  } catch {
    return {};
  }
}

function canReplace(value: unknown, defaultValue: Setting): value is Setting {
  if (value === undefined || JSON.stringify(value).length > SETTING_LENGTH_MAX) return false;
  if (Array.isArray(defaultValue)) return Array.isArray(value) && value.every(isOneLine);
  if (typeof defaultValue === 'number') return typeof value === 'number' && /^-?[\d.]+$/.test(String(value));
  return typeof defaultValue === 'string' ? isOneLine(value) : typeof value === 'boolean';
}

const isOneLine = (value: unknown): boolean =>
  typeof value === 'string' && !/[\p{Cc}\u2028\u2029]/u.test(value);
