import { expect, test } from 'vitest';
import { parseTemplate } from '../../src/kubectl/printers/go-template.ts';

/** Runs a Go template, and returns its output followed by any error message. */
function run(template: string): string {
  let printed = '';
  try {
    parseTemplate(template)({ names: ['web', 'api', 'db'] }, (text) => {
      printed += text;
    });
  } catch (error) {
    printed += (error as Error).message;
  }
  return printed;
}

test.each([
  ['{{$last := 0}}{{range .names}}{{$last = .}}{{end}}{{$last}}', 'db'],
  ['{{range .names}}{{if eq . "api"}}{{continue}}{{end}}{{slice . 0 1}}{{end}}', 'wd'],
  ['{{range .names}}{{.}}{{break}}!{{end}}.', 'web.'],
  ['{{if and .missing .names}}yes{{else}}no{{end}}', 'no'],
  ['{{printf "%.2s %03d %.1f" "web" 7 1.5}}', 'we 007 1.5'],
])('the Go template %s prints %j', (template, text) => {
  expect(run(template)).toBe(text);
});

// The results are those of Go's text/template.
test.each([
  ['{{define "a"}}<{{.}}>{{end}}{{range .names}}{{template "a" .}}{{end}}', '<web><api><db>'],
  ['{{template "a" .names | len}}{{define "a"}}{{$}}{{end}}', '3'],
  ['{{define "a"}}{{.}}{{end}}{{template "a"}}', '<no value>'],
  ['{{block "a" .names}}{{len .}}{{end}} {{template "a" "four"}}', '3 4'],
  [
    '{{define "r"}}{{if .}}{{template "r" slice . 1}}{{index . 0}} {{end}}{{end}}{{template "r" .names}}',
    'db api web ',
  ],
  ['{{define "a" -}}\n x \n{{- end -}}\n{{/* it\'s "a */}}{{template `a`}}', 'x'],
  ['{{define "a"}} {{end}}{{define "a"}}x{{end}}{{template "a"}}', 'x'],
  ['{{range 3}}{{.}}{{end}}', '012'],
  [
    '{{define "a"}}x{{end}}{{define "a"}}y{{end}}',
    'template: output:1: template: multiple definition of template "a"',
  ],
  ['{{$x := 1}}{{define "a"}}{{$x}}{{end}}', 'template: output:1: undefined variable "$x"'],
  ['{{if .}}{{define "a"}}{{end}}{{end}}', 'template: output:1: unexpected <define> in command'],
  ['{{define a}}{{end}}', 'template: output:1: unexpected "a" in define clause'],
  ['{{define "a" .}}{{end}}', 'template: output:1: unexpected <.> in define clause'],
  ['{{template .name}}', 'template: output:1: unexpected ".name" in template clause'],
  ['{{block "a"}}{{end}}', 'template: output:1: missing value for block clause'],
  ['{{define "a"}}\nx', 'template: output:2: unexpected EOF'],
  ['{{define "a"}}{{else}}{{end}}', 'template: output:1: unexpected {{else}} in define clause'],
  [
    '{{range .names}}{{block "a" .}}{{break}}{{end}}{{end}}',
    'template: output:1: {{break}} outside {{range}}',
  ],
  [
    'so far {{template "b" .names}}',
    'so far template: output:1:18: executing "output" at <{{template "b" .names}}>: template "b" not defined',
  ],
  [
    '{{define "a"}}\n {{range .}}{{end}}{{end}}{{template "a" "web"}}',
    '\n template: output:2:9: executing "a" at <.>: range can\'t iterate over web',
  ],
])('the template %j gives the same output or error as in Go', (template, text) => {
  expect(run(template)).toBe(text);
});

test('a template that calls itself forever gets an error', () => {
  expect(run('{{define "a"}}{{if .}}{{template "a" .}}{{end}}{{end}}{{template "a" .}}')).toContain(
    'exceeded maximum template depth',
  );
});
