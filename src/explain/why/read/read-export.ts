/** Reads what kubectl printed, piece by piece: YAML, JSON or the output of `kubectl describe`. */

import { InputError } from '../../../engine/export/shape.ts';
import { YamlObjects } from '../../../engine/export/yaml-objects.ts';
import { ClusterExport } from '../cluster-export.ts';
import { DescribedObjects } from './described-objects.ts';
import { JsonObjects } from './json-objects.ts';
import { cleanLine, insideFences, isNoise } from './pasted-text.ts';
import { unwrapYaml } from './wrapped-lines.ts';

type Chunks = AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

interface Reader {
  write(text: string): void;
  end(): void;
}

/** The format is chosen after this many characters. */
const HEAD_LENGTH = 100_000;
/** The API server doesn't accept a whole object of this size. */
const LINE_LENGTH_MAX = 4_000_000;

/** Throws an InputError if the text isn't in any of the formats. */
export async function readExport(chunks: Chunks, cluster = new ClusterExport()): Promise<ClusterExport> {
  let head = '';
  let reader: Reader | undefined;
  for await (const text of decoded(chunks)) {
    if (reader) reader.write(text);
    else if ((head += text).length > HEAD_LENGTH) reader = startReading(head, cluster);
  }
  (reader ?? startReading(head, cluster)).end();
  return cluster;
}

/** The same for a file, which has to contain something useful. Errors start with its name. */
export async function readFile(name: string, chunks: Chunks): Promise<ClusterExport> {
  try {
    const cluster = await readExport(chunks);
    if (!cluster.isEmpty) return cluster;
    throw new InputError(
      "It doesn't contain any Pods or nodes. Use the output of `kubectl get` with `-o yaml`, or of `kubectl describe pod`, or a Pod's events.",
    );
  } catch (error) {
    throw error instanceof InputError ? new InputError(`Couldn't read ${name}. ${error.message}`) : error;
  }
}

/** Windows PowerShell writes UTF-16, with a byte order mark. */
async function* decoded(chunks: Chunks): AsyncIterable<string> {
  let decoder: TextDecoder | undefined;
  for await (const chunk of chunks) {
    if (chunk.length === 0) continue;
    decoder ??= new TextDecoder(chunk[0] === 0xff ? 'utf-16le' : chunk[0] === 0xfe ? 'utf-16be' : 'utf-8');
    yield decoder.decode(chunk, { stream: true });
  }
}

function startReading(head: string, cluster: ClusterExport): Reader {
  if (head.includes('\0')) throw new InputError("It isn't a text file. If it's compressed, unpack it first.");
  const isLarge = head.length > HEAD_LENGTH;
  // Text that's pasted is short. A large file goes on after `head`, so its lines stay as they are.
  const pasted = isLarge ? undefined : head.split(/\r*\n|\r/).map(cleanLine);
  const lines = pasted ?? head.split('\n');
  const text = lines.join('\n');
  const code = pasted ? insideFences(pasted) : lines;
  const content = code.slice(code.findIndex((line) => line.trim() !== '' && !isNoise(line))).join('\n');
  const started = (reader: Reader, start: string): Reader => {
    reader.write(start);
    return reader;
  };
  if (/^[\s[]*\{\s*"/.test(content)) return started(new JsonObjects(cluster), content);
  const isDescription =
    /^\s*Name:\s|\nName:\s/.test(text) ||
    !/^[ -]*["']?(?:apiVersion|kind|items)["']? *:|[{,] *"?kind"?:/m.test(text);
  if (isDescription) return started(byLine(new DescribedObjects(cluster)), text);
  const yaml = pasted ? unwrapYaml(code.map((line) => (isNoise(line) ? '' : line))).join('\n') : head;
  return started(byLine(new YamlObjects(cluster, isLarge)), yaml);
}

function byLine(objects: YamlObjects | DescribedObjects): Reader {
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
