/** Reads what kubectl printed, piece by piece, since a large cluster's export doesn't fit in one string. */
import { JsonObjectReader } from './json-objects.ts';
import { cleanLine, insideFences, isNoise, unwrapYaml } from './pasted-text.ts';
import { InputError } from './shape.ts';
import { type ObjectSink, YamlObjectReader } from './yaml-objects.ts';

export type TextChunks = AsyncIterable<string> | Iterable<string>;

interface LineReader {
  line(line: string): void;
  end(): void;
}

interface Reader {
  write(text: string): void;
  end(): void;
}

/** The format is chosen after this many characters. */
const HEAD_LENGTH = 100_000;
/** The longest line that we accept. It's more than the API server allows for a whole object. */
const LINE_LENGTH_MAX = 4_000_000;

/**
 * Detects an export's format, and adds its objects to `cluster`. Throws an InputError if it's invalid.
 * @param other receives text that's neither YAML nor JSON, such as the output of `kubectl describe`
 */
export async function readExport(pieces: TextChunks, cluster: ObjectSink, other?: LineReader): Promise<void> {
  let head = '';
  let reader: Reader | undefined;
  for await (const text of pieces) {
    if (reader) reader.write(text);
    else if ((head += text).length > HEAD_LENGTH) reader = startReading(head, cluster, other);
  }
  (reader ?? startReading(head, cluster, other)).end();
}

function startReading(head: string, cluster: ObjectSink, other?: LineReader): Reader {
  if (head.includes('\0')) throw new InputError("It isn't a text file. If it's compressed, unpack it first.");
  const isLarge = head.length > HEAD_LENGTH;
  // Only clean up short input, which may have been pasted. A large file continues after `head`, so it's left
  // as is.
  const pasted = isLarge ? undefined : head.split(/\r*\n|\r/).map(cleanLine);
  const lines = pasted ?? head.split('\n');
  const text = lines.join('\n');
  const code = pasted ? insideFences(pasted) : lines;
  const first = code.findIndex((line) => line.trim() !== '' && !isNoise(line));
  const content = code.slice(first).join('\n');
  const started = (reader: Reader, start: string): Reader => {
    reader.write(start);
    return reader;
  };
  if (isJson(content)) return started(new JsonObjectReader(cluster, first + 1), content);
  const isDescription =
    /^\s*Name:\s|\nName:\s/.test(text) ||
    !/^[ -]*["']?(?:apiVersion|kind|items)["']? *:|[{,] *"?kind"?:/m.test(text);
  if (isDescription && other) return started(byLine(other), text);
  if (isDescription)
    throw new InputError("It isn't the output of `kubectl get` with `-o yaml` or `-o json`.");
  const yaml = pasted ? unwrapYaml(code.map((line) => (isNoise(line) ? '' : line))).join('\n') : head;
  return started(byLine(new YamlObjectReader(cluster, isLarge)), yaml);
}

/** Whether the text looks like JSON, even if it has a comment before its first key. */
const isJson = (text: string): boolean =>
  /^[\s[]*\{\s*"/.test(text) ||
  (/^[\s[{]*\/[/*]/.test(text) && /"\s*:/.test(text) && !/^(?:apiVersion|kind|Name):/m.test(text));

function byLine(objects: LineReader): Reader {
  let rest = '';
  const write = (text: string): void => {
    const lines = (rest + text).replace(/\r+\n|\r(?=[^\r])/g, '\n').split('\n');
    rest = lines.pop() ?? '';
    if (rest.length > LINE_LENGTH_MAX)
      throw new InputError('One of its lines is too long to be from kubectl.');
    for (const line of lines) objects.line(isNoise(line) ? '' : line);
  };
  return {
    write,
    end() {
      if (rest !== '') write('\n');
      objects.end();
    },
  };
}
