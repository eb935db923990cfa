import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { tooNewInBundle, tooNewInStyles } from '../../scripts/lint/browser-support.ts';
import { oldestBrowsersText } from '../../src/generator/bundles/oldest-browsers.ts';

test.each([
  ['link.checkVisibility()', ['.checkVisibility']],
  ['note.showPopover()', ['.showPopover']],
  ['AbortSignal.any([a, b])', ['AbortSignal.any']],
  ['Response.json({})', ['Response.json']],
  ['new Highlight(range)', ['Highlight']],
  ['requestIdleCallback(run)', ['requestIdleCallback']],
  ['/[a--b]/v', ['syntax']],
  ["'requestIdleCallback' in window && requestIdleCallback(run)", []],
  ['link.checkVisibility?.()', []],
  ['flags.changed()', []],
  ['AbortSignal.timeout(1); answer.json(); pods.toSorted(); /(?<=a)b/', []],
])('checking the script %s for unsupported browser features finds %j', (code, names) => {
  expect([
    ...(tooNewInBundle({ code, other: 'class Flags { changed() {} }' }).get('code')?.keys() ?? []),
  ]).toEqual(names);
});

test.each([
  ['a { text-decoration: underline 0.08em }', ['a thickness in text-decoration']],
  ['a { color: light-dark(red, blue) }', ['light-dark()']],
  ['a { field-sizing: content }', ['field-sizing']],
  ['a:popover-open { top: 0 }', [':popover-open']],
  ['@starting-style { a { top: 0 } }', ['@starting-style']],
  ['a { b { top: 0 } }', ['nesting']],
  ['a { user-select: none }', ['user-select']],
  ['a { -webkit-user-select: none; user-select: none }', []],
  ['@supports (field-sizing: content) { a { field-sizing: content } }', []],
  ['a:has(b) { color: color-mix(in oklab, red, blue); height: 1dvh }', []],
])('checking the style sheet %s for unsupported browser features finds %j', (text, names) => {
  expect([...tooNewInStyles(text).keys()]).toEqual(names);
});

test('the README names the oldest supported browser versions', () => {
  expect(readFileSync('README.md', 'utf8')).toContain(oldestBrowsersText);
});
