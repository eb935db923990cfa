/**
 * Detects TypeScript syntax that works in the page but not in the download, because Node.js only strips
 * types.
 */
import type { Files } from '../../../runtime/card-text.ts';
import { scanCode } from '../../../runtime/scan-code.ts';

const unsupportedSyntax = [
  [/\benum(?<!declare (?:const )?enum)\s+[\w$]+\s*\{/, 'an enum. Use strings or a plain object'],
  [
    /\bconstructor\s*\((?:[^{]*?,)?\s*(?:public|private|protected|readonly)\s+\w/,
    'a constructor that declares fields in its parameters. Declare them in the class',
  ],
  [/(?:[=(,]|\breturn)\s*<[\w.[\]]+>\s*[\w{[]/, 'a cast in angle brackets. Write “value as Type”'],
] as const;

export function describeUnsupportedSyntax(tabs: Files): string | undefined {
  for (const [name, text] of Object.entries(tabs).filter(([name]) => name.endsWith('.ts'))) {
    const code = scanCode(text).bare;
    for (const [pattern, what] of unsupportedSyntax) {
      const at = code.search(pattern);
      if (at < 0) continue;
      const line = code.slice(0, at).split('\n').length;
      return `This download wouldn’t start. ${name}, line ${line}: Node.js can’t run ${what}.`;
    }
  }
  return undefined;
}
