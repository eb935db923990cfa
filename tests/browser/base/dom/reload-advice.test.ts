/** Tests that a WebContainer's messages don't advise a reload while an edit is unsaved. */
import { render } from 'preact-render-to-string';
import { expect, onTestFinished, test } from 'vitest';
import { SafeAdvice, withSafeAdvice } from '../../../../src/browser/base/dom/reload-advice.tsx';
import { refusedTexts, reportWrite } from '../../../../src/browser/base/dom/unsaved-edits.ts';
import {
  type BootFacts,
  describeContainerError,
} from '../../../../src/runtime/webcontainer/boot-messages.ts';

test.each<[string, BootFacts['browser']]>([
  ['Out of memory', 'other'],
  ['No cookies', 'other'],
  ['No cookies', 'Brave'],
])('the advice for “%s” (browser: %s) only has a reload while all edits are saved', (error, browser) => {
  // Another file in this worker may have ended with a refused write.
  for (const place of refusedTexts.keys()) reportWrite(place, undefined);
  const facts = { connected: true, hasKey: false, origin: 'https://example.org', online: true, browser };
  const message = describeContainerError(error, facts);
  expect(withSafeAdvice(message)).toContain('reload');

  reportWrite('a draft', 'an edit');
  onTestFinished(() => reportWrite('a draft', undefined));
  expect(withSafeAdvice(message)).toMatch(/^(?!.*reload).*(?:Close other tabs|third-party cookies)/);
  expect(render(SafeAdvice({ of: message })).replace(/<span class="if-saved">.*?<\/span>/, '')).toBe(
    withSafeAdvice(message),
  );
});
