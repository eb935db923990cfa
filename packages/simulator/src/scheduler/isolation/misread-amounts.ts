/** Recognizes a resource that a plugin looks for in the wrong place, such as `node.allocatable['nvidia.com/gpu']`. */
import { isScalarResource } from '../../plugin-api/scheduling/pod-requests.ts';

export const POD_REQUESTS = 'state.podRequests';

/**
 * Matches keys that look like a resource. Others are ignored, because printing an object probes for many
 * keys.
 */
const RESOURCE = /cpu|gpu|mem|storage|^pods$|^scalar$/i;

/**
 * Returns the wrong expression and its correction, or undefined if `key` doesn't look like a resource.
 * @param amounts the object that the plugin read, such as `node.allocatable` or `state.podRequests`
 * @param within `.scalar` if the plugin read the key as a property of that Map
 */
export function detectMisread(
  amounts: string,
  key: string,
  within = '',
): { read: string; instead: string } | undefined {
  if (!RESOURCE.test(key) && !isScalarResource(key)) return undefined;
  return { read: amounts + within + formatAccess(key), instead: correctExpression(amounts, key) };
}

/** Formats a property access as code, such as `.cpu`, `[0]` or `['nvidia.com/gpu']`. */
export function formatAccess(key: string): string {
  if (/^\d+$/.test(key)) return `[${key}]`;
  return /^\w+$/.test(key) ? `.${key}` : `['${key}']`;
}

function correctExpression(amounts: string, key: string): string {
  const map = amounts === POD_REQUESTS ? amounts : `${amounts}.scalar`;
  if (isScalarResource(key)) return `${map}.get('${key}')`;
  if (/cpu/i.test(key)) return `${amounts}.milliCpu`;
  if (/mem/i.test(key)) return `${amounts}.memory`;
  if (/storage/i.test(key))
    return amounts === POD_REQUESTS ? `${map}.get('ephemeral-storage')` : `${amounts}.ephemeralStorage`;
  if (key !== 'pods') return `${map}.get('nvidia.com/gpu')`;
  return amounts === 'node.allocatable' ? `${amounts}.allowedPodNumber` : 'node.pods.length';
}
