/** Shows the manifest's lines behind a finding, and the lines that its fix changes. */
import type { ComponentChildren } from 'preact';
import type { Finding } from '../core/report.ts';

export function FindingLines({ lines, fix }: Pick<Finding, 'lines' | 'fix'>): ComponentChildren {
  const diff = fix?.diff ?? [];
  const indent = Math.min(...diff.map((line) => line.slice(1).search(/\S|$/)));
  // Dedent each run of consecutive lines by the indentation of its first line, so that it fits on a phone.
  const shown = lines.map(({ number, text }, index) => {
    const first = lines.find((line, place) => line.number - place === number - index);
    return { number, text: text.slice(Math.min(text.search(/\S|$/), first?.text.search(/\S|$/) ?? 0)) };
  });
  if (lines.length + diff.length === 0) return null;
  return (
    <div class="lines">
      {lines.length > 0 && <h3>Your lines</h3>}
      {shown.map(({ number, text }) => (
        <p key={number} data-tone="reader">
          <i>{number}</i>
          <code>{text}</code>
        </p>
      ))}
      {fix && <h3>The fix: {fix.title}</h3>}
      {diff.map((line, index) => (
        <p key={`diff ${index}`} data-tone={line.startsWith('+') ? 'good' : 'bad'}>
          <i>{line[0]}</i>
          <code>{line.slice(1 + indent)}</code>
        </p>
      ))}
    </div>
  );
}
