import { readFileSync } from 'node:fs';
import { parseAllDocuments } from 'yaml';

/** Reads JSON, or YAML with one document. Other YAML, such as a recording's manifests, counts as empty. */
export function readRecording(file: string): object {
  const bytes = readFileSync(file);
  // The decoder drops a byte order mark. Windows PowerShell writes UTF-16.
  const encoding = { fffe: 'utf-16le', feff: 'utf-16be' }[bytes.toString('hex', 0, 2)];
  const text = new TextDecoder(encoding).decode(bytes);
  const content: unknown = file.endsWith('.json') ? JSON.parse(text) : onlyDocument(text);
  return typeof content === 'object' && content !== null ? content : {};
}

function onlyDocument(text: string): unknown {
  const documents = parseAllDocuments(text);
  const [first] = documents;
  return documents.length === 1 && first && 'errors' in first && first.errors.length === 0
    ? (first.toJS() ?? {})
    : {};
}
