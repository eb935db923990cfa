/** Highlights the code blocks on slides. Load this module on demand, because it includes CodeMirror's parsers. */
import { yamlLanguage } from '@codemirror/lang-yaml';
import type { Token } from '../../browser/base/code/code-text.tsx';
import { tokensOf } from '../../browser/widgets/editor/highlight.ts';
import { yamlColors } from '../../browser/widgets/editor/yaml.ts';

/** Splits code into lines of colored tokens. Returns undefined for a language that it doesn't know. */
export function highlightCode(code: string, language: string): Token[][] | undefined {
  if (/^(?:ya?ml|json)\b/i.test(language)) return tokensOf(code, yamlLanguage, yamlColors);
  if (/^(?:[jt]s|javascript|typescript)\b/i.test(language)) return tokensOf(code);
  if (!/^(?:sh|bash|zsh|shell|console)\b/i.test(language)) return undefined;
  // In a transcript, only the lines with a prompt are commands.
  const isTranscript = /^\$ /m.test(code);
  return code
    .split('\n')
    .map((text) => (isTranscript && !text.startsWith('$ ') ? [{ text }] : highlightCommand(text)));
}

/** Matches the next piece of a shell command. Each group is named after a highlighting class. */
const shellToken =
  /(?<comment>#.*)|(?<string>"[^"]*"|'[^']*')|(?<constant>--?\w[\w-]*)|(?<=^|^\$ |[|&;] )(?<function>\w\S*)|\S+|\s+/g;

const highlightCommand = (command: string): Token[] =>
  [...command.matchAll(shellToken)].map(({ 0: text, groups = {} }) => {
    const kind = Object.keys(groups).find((name) => groups[name]);
    return { text, class: kind && `hl-${kind}` };
  });
