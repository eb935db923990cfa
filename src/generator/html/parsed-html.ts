/**
 * Parses HTML once, so that several functions can edit its tags and texts. Whatever they don't edit is
 * printed exactly as it came. Texts and attributes keep their entities, such as `&amp;`.
 */
import { Parser } from 'htmlparser2';

type Attributes = Record<string, string>;

/** An element's start tag. */
export interface Tag {
  readonly name: string;
  readonly attributes: Attributes;
  readonly parent: Tag | undefined;
  html: string;
}

/** The text between two tags. Assign to `html` to replace it. */
export interface Text {
  readonly parent: Tag | undefined;
  html: string;
}

export class ParsedHtml {
  /** The start tags in their order, followed by those that were inserted. */
  readonly tags: Tag[] = [];
  readonly texts: Text[] = [];
  /** The start tags, the texts, and everything between them, such as end tags and comments. */
  readonly #pieces: { html: string }[] = [];

  constructor(source: string) {
    let parent: Tag | undefined;
    let position = 0;
    /** Returns the source of the parser's current token, after saving whatever came before it. */
    const consumeToken = (start: number): string => {
      if (position < start) this.#pieces.push({ html: source.slice(position, start) });
      position = parser.endIndex + 1;
      return source.slice(start, position);
    };
    const parser: Parser = new Parser(
      {
        onopentag: (name, attributes, isImplied) => {
          // `startIndex` is too early after an end tag with a space, such as `</b >`.
          const html = isImplied ? '' : consumeToken(source.indexOf('<', parser.startIndex));
          parent = { name, attributes, parent, html };
          this.tags.push(parent);
          this.#pieces.push(parent);
        },
        ontext: ({ length }) => {
          const text = { parent, html: consumeToken(parser.endIndex + 1 - length) };
          this.texts.push(text);
          this.#pieces.push(text);
        },
        onclosetag: () => {
          parent = parent?.parent;
        },
      },
      { decodeEntities: false },
    );
    parser.end(source);
    this.#pieces.push({ html: source.slice(position) });
  }

  /** Inserts an element without contents, such as a `<link>`, right after a start tag. */
  insertAfter(previous: Tag, name: 'link' | 'meta', attributes: Attributes): Tag {
    const tag = { name, attributes, parent: previous.parent, html: formatTag(name, attributes) };
    this.tags.push(tag);
    this.#pieces.splice(this.#pieces.indexOf(previous) + 1, 0, tag);
    return tag;
  }

  /** Removes an element without contents. */
  remove(tag: Tag): void {
    this.tags.splice(this.tags.indexOf(tag), 1);
    const index = this.#pieces.indexOf(tag);
    this.#pieces.splice(index, 1);
    const [next, endTag] = [this.#pieces[index], `</${tag.name}>`];
    if (next?.html.startsWith(endTag)) next.html = next.html.slice(endTag.length);
  }

  /** Moves an empty element that has an end tag, such as a `<script src>`, to the end of the HTML. */
  moveToEnd(tag: Tag): void {
    this.remove(tag);
    this.tags.push(tag);
    this.#pieces.push(tag, { html: `</${tag.name}>` });
  }

  toString(): string {
    return this.#pieces.map(({ html }) => html).join('');
  }
}

/** Parses HTML, lets `edit` change it, and prints the result. */
export function editHtml(source: string, edit: (html: ParsedHtml) => void): string {
  const html = new ParsedHtml(source);
  edit(html);
  return html.toString();
}

export function setAttribute(tag: Tag, name: string, value: string): void {
  tag.attributes[name] = value;
  tag.html = formatTag(tag.name, tag.attributes, tag.html.endsWith('/>') ? '/>' : '>');
}

/** Whether an element whose name matches `names` contains the node, at any depth. */
export function isInside(node: Tag | Text, names: RegExp): boolean {
  for (let tag = node.parent; tag; tag = tag.parent) if (names.test(tag.name)) return true;
  return false;
}

function formatTag(name: string, attributes: Attributes, end = '>'): string {
  const printed = Object.entries(attributes).map(([key, value]) =>
    value ? ` ${key}="${value.replaceAll('"', '&quot;')}"` : ` ${key}`,
  );
  return `<${name}${printed.join('')}${end}`;
}
