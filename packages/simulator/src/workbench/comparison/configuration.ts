/** Finds the KubeSchedulerConfiguration in what a reader pasted, which is often a whole manifest with a ConfigMap. */
import { isJsonObject } from '../../api/object.ts';
import { API_VERSION } from '../../scheduler/configuration/configuration.ts';
import { itemsOf, PasteError, readPasted } from '../export/pasted-yaml.ts';

/** Matches a KubeSchedulerConfiguration's `kind`, also in a ConfigMap's quoted data, where it may follow `\n`. */
const KIND = /(?:\b|\\n)kind\\?["']?:[\s\\]*["']?KubeSchedulerConfiguration\b/;
const OLD_VERSION = /^[^#\n]*(?:kubescheduler\.config\.k8s\.io|componentconfig)\/(v1(?:alpha|beta)\d)/m;

/**
 * Returns the configuration's text, padded with empty lines to preserve the file's line numbers, or '' if the
 * file has only comments. Throws a PasteError for invalid YAML or an obsolete API version.
 */
export function extractConfiguration(pasted: string): string {
  const documents = readPasted(pasted).filter(({ value }) => value !== null);
  const document = documents.find(({ value }) => KIND.test(JSON.stringify(value))) ?? documents[0];
  if (!document) return '';
  const inner = itemsOf(document.value)
    .flatMap(({ value }) =>
      isJsonObject(value) && value['kind'] === 'ConfigMap' ? Object.values(value['data'] ?? {}) : [],
    )
    .find((each) => typeof each === 'string' && KIND.test(each)) as string | undefined;
  const lineAt = (text: string, offset: number): number => text.slice(0, offset).split('\n').length - 1;
  const offset = inner
    ? lineAt(document.text, document.text.search(KIND)) - lineAt(inner, inner.search(KIND))
    : 0;
  const text = '\n'.repeat(Math.max(0, document.firstLine - 1 + offset)) + (inner ?? document.text);
  const old = OLD_VERSION.exec(text);
  if (old)
    throw new PasteError(
      `kube-scheduler no longer reads \`${old[1]}\`. Change this to \`${API_VERSION}\`. Most fields are the same there, and the next error names any that aren't.`,
      1 + lineAt(text, old.index),
    );
  return text;
}

/** Copies a configuration, or a part of one, without the list entries for the named plugins. */
export const withoutPlugins = <T>(configuration: T, names: readonly string[]): T =>
  JSON.parse(
    JSON.stringify(configuration, (_, value: unknown) => {
      if (!Array.isArray(value)) return value;
      const others = value.filter((entry) => !names.includes(entry?.name));
      return others.length > 0 ? others : undefined;
    }),
  );
