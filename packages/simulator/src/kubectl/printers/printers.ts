/**
 * The printers for `-o`, such as `json`, `yaml` and `jsonpath`. Source:
 * k8s.io/cli-runtime/pkg/genericclioptions.
 */

import { goJson, goSyntax, goText } from '../../api/encoding/go-values.ts';
import { toYaml } from '../../api/encoding/yaml.ts';
import { parseGoBool, quote } from '../command-line/flags.ts';
import { CommandError } from '../errors/errors.ts';
import { Files } from '../load-kubeconfig.ts';
import { accept } from '../rest/media-types.ts';
import type { Session } from '../session.ts';
import { parseTemplate } from './go-template.ts';
import { JsonPath, normalizeJsonPath } from './jsonpath.ts';
import { toKyaml } from './kyaml.ts';
import { type Printable, type Printer, type PrinterOptions, printedName } from './printable.ts';
import { alignColumns } from './table.ts';

const templateFormats =
  'go-template,go-template-file,json,jsonpath,jsonpath-as-json,jsonpath-file,kyaml,name,template,templatefile';

/** The printer that the session's `-o` names. Throws a CommandError when there is none. */
export function outputPrinter(session: Session, options: PrinterOptions): Printer {
  const output = session.flags.get('output') || 'go-template';
  const [named = '', template = session.flags.get('template')] = output.split(/=(.*)/s);
  const isIncomplete = output.endsWith('=') && session.flags.get('template');
  const format = /jsonpath|template|custom/.test(named) && !isIncomplete ? named : output.toLowerCase();
  const lenient = parseGoBool(session.flags.get('allow-missing-template-keys')) ?? true;
  let printed = 0;
  const bare = session.flags.on('show-managed-fields') ? (object: Printable) => object : withoutManagedFields;
  if (format === 'json') return (object) => `${goJson(bare(object), '    ', options.sorted ?? false)}\n`;
  if (format === 'yaml') return (object) => (printed++ > 0 ? '---\n' : '') + toYaml(bare(object));
  if (format === 'kyaml')
    return (object) => toKyaml(JSON.parse(goJson(bare(object), '', options.sorted ?? false)));
  if (format === 'name')
    return (object) => (object.items ?? [object]).map((item) => `${printedName(item)}\n`).join('');
  if (format.startsWith('jsonpath') && isTemplate(format))
    return jsonPathPrinter(templateOf(session, format, template), format === 'jsonpath-as-json', lenient);
  if (isTemplate(format)) return goTemplatePrinter(session, templateOf(session, format, template), lenient);
  if (format.startsWith('custom-columns') && options.forGet)
    return customColumnsPrinter(session, template, format === 'custom-columns-file');
  const allowed = options.forGet
    ? `custom-columns,custom-columns-file,${templateFormats},wide,yaml`
    : `${templateFormats},yaml`;
  throw new CommandError(
    `unable to match a printer suitable for the output format ${quote(output)}, allowed formats are: ${allowed}`,
  );
}

const isTemplate = (format: string): boolean =>
  /template|jsonpath/.test(format) && templateFormats.split(',').includes(format);

/**
 * Returns the template's text. For a format such as `jsonpath-file`, `template` is a file to read it from.
 */
function templateOf({ environment }: Session, format: string, template: string): string {
  if (!template) throw new CommandError('template format specified but no template given');
  if (!format.endsWith('file')) return template;
  const files = new Files(environment.files);
  if (!files.has(template))
    throw new CommandError(
      `error reading ${format === 'file' ? '' : '--'}template ${template}, open ${template}: no such file or directory`,
    );
  return files.read(template).replace(/^\ufeff/, '');
}

function goTemplatePrinter(session: Session, template: string, lenient: boolean): Printer {
  const print = attempt(
    () => parseTemplate(template, lenient),
    (message) => `error parsing template ${template}, ${message}`,
  );
  return (object) => {
    let printed = '';
    attempt(
      () =>
        print(object, (text) => {
          printed += text;
        }),
      (message) => {
        session.stdout += `${printed}Error executing template: ${message}. Printing more information for debugging the template:\n\ttemplate was:\n\t\t${template}\n\traw data was:\n\t\t${goJson(object, '', session.accept === accept.json)}\n\tobject given to template engine was:\n\t\t${goText(object)}\n\n`;
        return `error executing template ${quote(template)}: ${message}`;
      },
    );
    return printed;
  };
}

/** Runs `work`, and turns any error into a CommandError whose message comes from `formatError`. */
function attempt<T>(work: () => T, formatError: (message: string) => string): T {
  try {
    return work();
  } catch (error) {
    throw new CommandError(formatError((error as Error).message));
  }
}

function withoutManagedFields(object: Printable): Printable {
  const { managedFields, ...metadata } = (object.metadata ?? {}) as Record<string, unknown>;
  return {
    ...object,
    ...(managedFields !== undefined && { metadata }),
    ...(object.items && { items: object.items.map(withoutManagedFields) }),
  };
}

function jsonPathPrinter(template: string, asJson: boolean, lenient: boolean): Printer {
  const path = attempt(
    () => new JsonPath(template, { allowMissingKeys: lenient }),
    (message) => `error parsing jsonpath ${template}, ${message}`,
  );
  return (object) => {
    try {
      return asJson ? `${goJson(path.find(object).flat(), '    ', true)}\n` : path.print(object);
    } catch (error) {
      throw new CommandError(
        `error executing jsonpath ${quote(template)}: Error executing template: ${(error as Error).message}. Printing more information for debugging the template:\n` +
          `\ttemplate was:\n\t\t${template}\n\tobject given to jsonpath engine was:\n\t\t${goSyntax(object)}\n\n\n`,
      );
    }
  };
}

/** Creates the printer for `-o custom-columns`. Source: k8s.io/kubectl/pkg/cmd/get/customcolumn.go. */
function customColumnsPrinter(session: Session, argument: string, isFile: boolean): Printer {
  if (!argument) throw new CommandError('custom-columns format specified but no custom columns given');
  let headers = isFile || !session.flags.on('no-headers');
  const widths: number[] = [];
  const template = isFile ? parseColumnsFile(templateOf(session, 'file', argument)) : argument;
  const columns = template.split(',').map((part) => {
    const colon = part.indexOf(':');
    if (colon < 0)
      throw new CommandError(`unexpected custom-columns spec: ${part}, expected <header>:<json-path-expr>`);
    return { header: part.slice(0, colon), path: normalizeJsonPath(part.slice(colon + 1)) };
  });
  const headerRow = columns.map(({ header }) => header);
  return (object) => {
    // The real kubectl prints the headers before it parses the paths, so they appear even if a path is
    // invalid.
    const paths = attempt(
      () => columns.map(({ path }) => new JsonPath(path, { allowMissingKeys: true })),
      (message) => {
        if (headers) session.stdout += alignColumns([headerRow], widths);
        return message;
      },
    );
    const rows = (object.items ?? [object]).map((item) =>
      paths.map((path) => {
        const values = attempt(() => path.find(item).flat(), String);
        return values.length === 0
          ? '<none>'
          : values.map((value) => (value === null ? '<none>' : goText(value))).join(',');
      }),
    );
    if (headers) rows.unshift(headerRow);
    headers = false;
    return alignColumns(rows, widths);
  };
}

/**
 * Converts a custom-columns file, with headers on line 1 and paths on line 2, to the form `HEADER:PATH,…`.
 */
function parseColumnsFile(text: string): string {
  const [headers = [], paths = []] = text.split('\n').map((line) => line.trim().split(/\s+/));
  if (headers.length !== paths.length)
    throw new CommandError(
      `number of headers (${headers.length}) and field specifications (${paths.length}) don't match`,
    );
  return headers.map((header, index) => `${header}:${paths[index]}`).join(',');
}
