/** Keeps the details that parsing JSON normally loses: how a number was written, and duplicate fields. */

/** A syntax error, with Go's message. */
export class ParseError extends Error {
  override readonly name = 'ParseError';
  /** The error's position in the JSON text. */
  readonly at: number;

  constructor(message: string, at = 0) {
    super(message);
    this.at = at;
  }
}

/** A number such as `80.0` or `1e3`. It's kept as text, because JavaScript would print it differently. */
export class NumberText {
  readonly text: string;
  constructor(text: string) {
    this.text = text;
  }

  toJSON(): number {
    return Number(this.text);
  }
}

/** If an object's JSON text repeated a key, this map holds all of the object's entries, in order. */
const repeated = new WeakMap<object, readonly (readonly [string, unknown])[]>();

/** An object's fields as they were written, including duplicates. */
export const entriesOf = (object: object): readonly (readonly [string, unknown])[] =>
  repeated.get(object) ?? Object.entries(object);

export function noteRepeats(object: object, fields: readonly (readonly [string, unknown])[]): void {
  repeated.set(object, fields);
}
