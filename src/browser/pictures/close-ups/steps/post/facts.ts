/** What the trace says about step 4: the requests of a command, and of the one before it. */
import { ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { type Command, commandsWith, subjectsOf } from '../client/commands.ts';

export interface KubectlRequest {
  readonly method: string;
  readonly path: string;
  /** Whether it's a discovery request, which asks what kinds of objects there are. */
  readonly isDiscovery: boolean;
  readonly hasBody: boolean;
  /** The HTTP status of the reply, or undefined if none came. */
  readonly status: number | undefined;
}

export interface KubectlCall {
  readonly line: string;
  /**
   * The requests to show. If either command's list is long, both lose their OpenAPI requests, so that they
   * can be compared. A list that's still too long only keeps its first and last two.
   */
  readonly requests: readonly KubectlRequest[];
  readonly requestCount: number;
  /** What kubectl said about the object, such as `created` or `AlreadyExists`. */
  readonly outcome: string | undefined;
  readonly hasFailed: boolean;
  /** Whether kubectl's discovery cache was already filled for this server when the command started. */
  readonly isCached: boolean;
  /** What the command asked for, if the cluster has no such kind. */
  readonly unknownKind: string | undefined;
}

export interface Facts {
  /** The previous command, if there is one, followed by the selected command. */
  readonly calls: readonly KubectlCall[];
}

const REQUESTS_MAX = 4;

export const DISCOVERY_PATH = /^\/apis?$/;

export const isForSchema = ({ path }: Pick<KubectlRequest, 'path'>): boolean => path.startsWith('/openapi');

export const hasDiscovery = ({ requests }: KubectlCall): boolean =>
  requests.some(({ isDiscovery }) => isDiscovery);

/**
 * Lists the commands that can be selected. The first is left out unless it's alone, as it's drawn with the
 * second.
 */
export function subjects(run: Run): string[] {
  const all = subjectsOf(commandsWith(run, 'request.sent'));
  return all.length > 1 ? all.slice(1) : all;
}

/** Returns the previous command, if there is one, followed by the command that `subject` names. */
export function findDrawnCommands(run: Run, subject: string): Command[] {
  const commands = commandsWith(run, 'request.sent');
  const index = commands.findIndex((each) => each.subject === subject);
  return commands.slice(Math.max(index - 1, 0), index + 1);
}

export function read(run: Run, subject: string): Facts | undefined {
  const commands = findDrawnCommands(run, subject);
  const hidesSchemas = commands.some(({ events }) => ofKind(events, 'request.sent').length > REQUESTS_MAX);
  const calls = commands.map((command) => readCall(command, hidesSchemas));
  return calls.length > 0 ? { calls } : undefined;
}

function readCall({ line, events }: Command, hidesSchemas: boolean): KubectlCall {
  const sent = ofKind(events, 'request.sent').map(({ data }) => data);
  const replies = ofKind(events, 'response.received').map(({ data }) => data);
  const { stdout = '', stderr = '', exitCode = 0 } = ofKind(events, 'command.finished')[0]?.data ?? {};
  const listed = hidesSchemas ? sent.filter((request) => !isForSchema(request)) : sent;
  return {
    line,
    outcome: (/^Error from server \((\w+)\)/m.exec(stderr) ?? /^\S+\/\S+ ([a-z]+)\n$/.exec(stdout))?.[1],
    hasFailed: exitCode !== 0,
    requests: listed
      .filter((_, index) => index < REQUESTS_MAX / 2 || index >= listed.length - REQUESTS_MAX / 2)
      .map(({ request, method, path, body }) => ({
        method,
        path,
        isDiscovery: DISCOVERY_PATH.test(path),
        hasBody: body !== undefined,
        status: replies.find((reply) => reply.request === request)?.status,
      })),
    requestCount: sent.length,
    isCached: ofKind(events, 'kubeconfig.loaded').some(({ data }) => data.isCached),
    unknownKind: /have a resource type "(.+?)"/.exec(stderr)?.[1],
  };
}
