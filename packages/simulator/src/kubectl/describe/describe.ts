/**
 * `kubectl describe` prints an object's details, its related objects and its events. A kind without a
 * describer gets a generic listing of its fields. Source: k8s.io/kubectl/pkg/cmd/describe/describe.go.
 */

import { StatusError } from '../../api/status.ts';
import { sendGet } from '../cmd/requests.ts';
import { printNoResourcesFound } from '../cmd/result-lines.ts';
import type { FlagSpecs } from '../command-line/flags.ts';
import { aggregate, CommandError } from '../errors/errors.ts';
import { isFailure } from '../errors/printed-error.ts';
import {
  fetchInfos,
  fileFlags,
  hasFileFlags,
  type ResourceInfo,
  readFileTargets,
} from '../resource/builder.ts';
import { resourcePath } from '../resource/resources.ts';
import { accept } from '../rest/media-types.ts';
import type { Session } from '../session.ts';
import { describeObject } from './describe-object.ts';
import { ObjectDescription } from './describer.ts';
import { describerOf, endsWithEvents } from './describers.ts';

export const describeFlags: FlagSpecs = {
  ...fileFlags,
  'all-namespaces': { kind: 'bool', short: 'A' },
  'chunk-size': { kind: 'int', initial: '500' },
  selector: { kind: 'string', short: 'l' },
  'show-events': { kind: 'bool', initial: 'true' },
};

export async function describe(session: Session): Promise<void> {
  const { flags } = session;
  const words = flags.args;
  if (words.length === 0 && !hasFileFlags(session))
    throw new CommandError(
      'You must specify the type of resource to describe. Use "kubectl api-resources" for a complete list of supported resources.\n',
    );
  const { infos, errors } = hasFileFlags(session)
    ? await namedInFiles(session)
    : await fetchInfos(session, words, true);
  const [notFound] = errors;
  // By default, events are only shown when there's exactly one object.
  const events = flags.changed('show-events')
    ? flags.on('show-events')
    : infos.length === 1 && errors.length === 0;
  if (words.length === 2 && notFound instanceof StatusError && notFound.status.reason === 'NotFound')
    return describeSimilar(session, notFound, events);
  const failures: Error[] = [...errors];
  let shown = 0;
  for (const info of infos) {
    try {
      const text = await fetchAndDescribe(session, info, events);
      session.stdout += shown++ > 0 ? `\n\n${text}` : text;
    } catch (error) {
      if (!isFailure(error)) throw error;
      if (!failures.some(({ message }) => message === error.message)) failures.push(error);
    }
  }
  if (failures.length > 0) throw aggregate(failures);
  if (infos.length === 0) printNoResourcesFound(session);
}

async function namedInFiles(session: Session) {
  const errors: Error[] = [];
  return { infos: await readFileTargets(session, session.flags.args, errors), errors };
}

/**
 * Describes the objects whose names start with the typed name. kubectl falls back to this if there's no exact
 * match.
 */
async function describeSimilar(session: Session, notFound: StatusError, events: boolean): Promise<void> {
  const [type = '', prefix = ''] = session.flags.args;
  const { infos } = await fetchInfos(session, [type], true);
  const similar = infos.filter(({ name }) => name.startsWith(prefix));
  if (similar.length === 0) throw notFound;
  for (const info of similar) session.stdout += `${await fetchAndDescribe(session, info, events)}\n`;
}

async function fetchAndDescribe(
  session: Session,
  info: Omit<ResourceInfo, 'object'>,
  showEvents: boolean,
): Promise<string> {
  const { type, namespace } = info;
  const describer = describerOf(type);
  const path = resourcePath(info, namespace);
  const object = await sendGet(session, path, { accept: describer ? accept.protobuf : accept.json });
  const description = new ObjectDescription(session, type.kind, object, showEvents);
  if (describer) await describer(description);
  else describeObject(description.text, { ...object, kind: type.kind });
  if (endsWithEvents(type)) await description.writeEvents();
  return description.text.toString();
}
