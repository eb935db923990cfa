/** The errors and Events for an image that can't be pulled. This file loads at the first failure. */
import { CriError } from '../../api/types/cri-v1.ts';
import { type Micros, micros, seconds } from '../../sim/time.ts';
import { StartError } from '../containers/start-error.ts';

const BACKOFF_MICROS = seconds(10);
const BACKOFF_MICROS_MAX = seconds(300);

/** The back-off after a failed pull: when it ends, how long it is, and the pull's error. */
export interface PullBackOff {
  readonly until: Micros;
  readonly span: Micros;
  readonly error: string;
}

type RecordEvent = (type: 'Normal' | 'Warning', reason: string, message: string) => void;

export function reportInvalidName(image: string, record: RecordEvent): StartError {
  const message = `Failed to apply default image tag "${image}": couldn't parse image name "${image}": ${referenceError(image)}`;
  record('Warning', 'InspectFailed', message);
  return new StartError('InvalidImageName', message);
}

/**
 * Explains why an image name is invalid. Source: github.com/distribution/reference, `ParseNormalizedNamed`.
 */
function referenceError(image: string): string {
  // The part before the first slash may be a registry, where capital letters are allowed.
  const [, registry = '', rest = image] = /^([^/]*)\/(.*)$/s.exec(image) ?? [];
  const isRegistry = /[.:A-Z]/.test(registry) || registry === 'localhost';
  const [repository = ''] = (isRegistry ? rest : registry ? image : `library/${image}`).split(':');
  const why =
    repository === repository.toLowerCase() ? '' : `: repository name (${repository}) must be lowercase`;
  return `invalid reference format${why}`;
}

export function reportNeverPull(image: string, record: RecordEvent): StartError {
  const message = `Container image "${image}" is not present with pull policy of Never`;
  record('Warning', 'ErrImageNeverPull', message);
  return new StartError('ErrImageNeverPull', message);
}

export function reportPullBackOff(image: string, { error }: PullBackOff, record: RecordEvent): StartError {
  const message = `Back-off pulling image "${image}"`;
  record('Normal', 'BackOff', message);
  return new StartError('ImagePullBackOff', `${message}: ErrImagePull: ${error}`);
}

/** Formats the runtime's error as the kubelet's CRI client does, without the gRPC status code `Unknown`. */
export const describePullError = (error: CriError): string =>
  error.code === 'Unknown' ? error.message : String(error);

/**
 * Records a failed pull, and returns the error to throw. `updateBackOff` receives a function that calculates
 * the next back-off.
 */
export function reportPullFailure(
  image: string,
  error: unknown,
  record: RecordEvent,
  updateBackOff: (next: (now: Micros, last: PullBackOff | undefined) => PullBackOff) => void,
): unknown {
  if (!(error instanceof CriError)) return error;
  const why = describePullError(error);
  updateBackOff((now, last) => {
    const span = last ? micros(Math.min(last.span * 2, BACKOFF_MICROS_MAX)) : BACKOFF_MICROS;
    return { until: micros(now + span), span, error: why };
  });
  record('Warning', 'Failed', `Failed to pull image "${image}": ${why}`);
  return new StartError('ErrImagePull', why);
}
