import { expect, test } from 'vitest';
import { parseTemplate } from '../../../src/engine/kubectl/go-template.ts';

test.each([
  ['{{$last := 0}}{{range .names}}{{$last = .}}{{end}}{{$last}}', 'db'],
  ['{{range .names}}{{if eq . "api"}}{{continue}}{{end}}{{slice . 0 1}}{{end}}', 'wd'],
  ['{{range .names}}{{.}}{{break}}!{{end}}.', 'web.'],
  ['{{if and .missing .names}}yes{{else}}no{{end}}', 'no'],
  ['{{printf "%.2s %03d %.1f" "web" 7 1.5}}', 'we 007 1.5'],
])('%s', (template, text) => {
  expect(parseTemplate(template)({ names: ['web', 'api', 'db'] })).toBe(text);
});
