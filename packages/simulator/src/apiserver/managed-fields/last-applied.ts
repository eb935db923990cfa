/**
 * The annotation in which client-side `kubectl apply` keeps what it applied last.
 * Source: k8s.io/apimachinery/pkg/util/managedfields/internal/lastapplied.go, lastappliedupdater.go.
 */
import { goJson } from '../../api/encoding/go-values.ts';
import { utf8 } from '../../api/encoding/utf8.ts';
import { isJsonObject } from '../../api/object.ts';
import { ANNOTATIONS_BYTES_MAX } from '../validation/metadata.ts';
import type { Json } from './schema.ts';

const ANNOTATION = 'kubectl.kubernetes.io/last-applied-configuration';

const annotationsOf = (object: unknown): Readonly<Record<string, string>> =>
  (object as { metadata?: { annotations?: Record<string, string> } } | undefined)?.metadata?.annotations ??
  {};

export const hasLastApplied = (object: unknown): boolean => Boolean(annotationsOf(object)[ANNOTATION]);

/** Parses the annotation. Returns undefined if it's missing or invalid. */
export function lastAppliedOf(object: unknown): Json | undefined {
  try {
    const value: unknown = JSON.parse(annotationsOf(object)[ANNOTATION] ?? '');
    return isJsonObject(value) ? value : undefined;
  } catch {
    // kubectl didn't write this annotation, so ignore it.
    return undefined;
  }
}

/** Stores the configuration in the annotation, or drops the annotation if it would be too large. */
export function withLastApplied(object: unknown, configuration: Json): unknown {
  const { metadata = {}, ...rest } = configuration as Json & { metadata?: Json };
  const { [ANNOTATION]: _, ...others } = annotationsOf(configuration);
  const { annotations: __, ...bare } = metadata;
  const remaining = Object.keys(others).length > 0 ? { annotations: others } : {};
  const value = `${goJson({ ...rest, metadata: { ...bare, ...remaining } }, '', true)}\n`;
  const { [ANNOTATION]: ___, ...liveAnnotations } = annotationsOf(object);
  const annotations = { ...liveAnnotations, [ANNOTATION]: value };
  const bytes = Object.entries(annotations)
    .flat()
    .reduce((sum, text) => sum + utf8(text).length, 0);
  const live = object as Json & { metadata: Json };
  const fitting = bytes > ANNOTATIONS_BYTES_MAX ? liveAnnotations : annotations;
  return { ...live, metadata: { ...live.metadata, annotations: fitting } };
}
