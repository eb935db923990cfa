/** Types and helpers for generators, which build the object of a `kubectl create KIND` from its flags. */

import '../../api/go-types/other-tables.ts';
import { DecodeError, decodeAs } from '../../api/go-json/go-decoder.ts';
import { printedAs } from '../../api/go-json/go-printer.ts';
import { kindType } from '../../api/go-types/go-types.ts';
import type { KubeObject } from '../../api/object.ts';
import { typedWithLastApplied } from '../apply/last-applied.ts';
import type { Json } from '../cmd/records.ts';
import type { FlagSpecs } from '../command-line/flags.ts';
import { CommandError } from '../errors/errors.ts';
import { withChangeCause } from '../resource/change-cause.ts';
import { withFineQuantities } from '../resource/fine-quantities.ts';
import type { Session } from '../session.ts';

/** The fields of a new object, except for its kind, name and namespace. */
export type GeneratedFields = Json & { readonly metadata?: KubeObject['metadata'] };

export interface ObjectGenerator {
  readonly flags: FlagSpecs;
  /** Flags that have to be given. They're checked before anything else. */
  readonly required?: readonly string[];
  /** The prefix for an error from the server, such as `failed to create deployment: `. */
  readonly failure?: string;
  /**
   * Builds the object's fields. `command` has the arguments after the name, such as a container's command.
   */
  build(
    session: Session,
    name: string,
    command: readonly string[],
  ): GeneratedFields | Promise<GeneratedFields>;
}

/** Adds the fields that a Go program always prints, and puts all fields in the order of the Go struct. */
export function asGoPrints(group: string, object: Json): Json {
  const { kind, apiVersion } = object as unknown as KubeObject;
  const struct = kindType(group, kind, apiVersion.split('/').at(-1));
  if (!struct) return object;
  try {
    const decoded = withFineQuantities(decodeAs(struct, object).value, object);
    return { kind, apiVersion, ...(printedAs(struct, decoded, 'whole') as object) };
  } catch (error) {
    throw error instanceof DecodeError ? new CommandError(error.message) : error;
  }
}

/** Adds the empty fields that Go prints in JSON, which a protobuf response leaves out. */
export function withEmptyFields(group: string, object: KubeObject): KubeObject {
  const { kind, apiVersion } = object;
  const struct = kindType(group, kind, apiVersion.split('/').at(-1));
  return struct
    ? ({ kind, apiVersion, ...(printedAs(struct, object, 'whole') as object) } as KubeObject)
    : object;
}

/**
 * Adds the annotations of `--save-config` and `--record` to a new object, which is then ready to send. In a
 * client dry run, `expose` and `autoscale` ignore `--save-config`.
 */
export function finalizeObject(session: Session, built: Json, maySaveConfig = true): KubeObject {
  const object = withChangeCause(
    session,
    maySaveConfig && session.flags.on('save-config') ? typedWithLastApplied(built) : built,
  );
  session.emit('object.built', { object });
  return object as unknown as KubeObject;
}
