/** Finds out how a kind's lists are merged, from the `patchMergeKey` tags of its Go type. */
import '../go-types/other-tables.ts';
import { type GoType, kindType } from '../go-types/go-types.ts';
import type { PatchSchema } from './strategic-merge.ts';

/** The patch schema of a kind. If the kind has no Go type, its lists are replaced instead of merged. */
export const patchSchema = (group: string, kind: string, version = 'v1'): PatchSchema =>
  schemaOf(kindType(group, kind, version), group === 'policy' ? 'selector' : undefined);

/** `replaced` names a field with the patch strategy `replace`. Only a PodDisruptionBudget's selector has it. */
function schemaOf(type: GoType | undefined, replaced?: string): PatchSchema {
  const field = (name: string) => (type?.kind === 'struct' ? type.fields.get(name) : undefined);
  return {
    isTyped: type !== undefined,
    mergeKey: (name) => field(name)?.mergeKey,
    below: (name) =>
      name === replaced
        ? { ...schemaOf(undefined), isReplaced: true }
        : schemaOf(type?.kind === 'map' ? type.value : itemOf(field(name)?.type), replaced),
  };
}

const itemOf = (type: GoType | undefined): GoType | undefined => (type?.kind === 'list' ? type.item : type);
