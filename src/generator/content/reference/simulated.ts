/** The engine's tables of what it simulates, in the shape that the book's page shows them. */
import { idleKinds, partialUses } from '@one-pod/simulator/internal/cluster/idle-reasons.ts';
import { type FieldGroup, specFields } from '@one-pod/simulator/internal/cluster/simulated/fields.ts';
import { simulatedFlags } from '@one-pod/simulator/internal/userland/simulated-flags.ts';

/** A table row: fields, kinds or commands that share one description. */
export interface NamedRow {
  readonly names: readonly string[];
  readonly text: string;
}

export interface FieldSection {
  readonly title: string;
  readonly notSimulated: readonly NamedRow[];
  readonly noEffect: readonly NamedRow[];
  readonly remarks: readonly NamedRow[];
  readonly simulated: readonly string[];
}

/** Groups the entries into rows, so that names with the same text share a row. */
function rowsOf(entries: readonly (readonly [name: string, text: string])[]): NamedRow[] {
  const texts = new Set(entries.map(([, text]) => text));
  return [...texts].map((text) => ({
    text,
    names: entries.flatMap((entry) => (entry[1] === text ? entry[0] : [])),
  }));
}

const withParts = (group: FieldGroup): FieldGroup[] => [
  group,
  ...Object.values(group.parts ?? {}).flatMap(withParts),
];

export const fieldSections = (): FieldSection[] =>
  [...new Set(Object.values(specFields).flatMap(withParts))].map(
    ({ title, simulated, notSimulated = {}, noEffect = {}, remarks = {} }) => ({
      title,
      notSimulated: rowsOf(Object.entries(notSimulated).map(([name, { instead }]) => [name, instead])),
      noEffect: rowsOf(Object.entries(noEffect)),
      remarks: rowsOf(Object.entries(remarks)),
      simulated: simulated.split(' ').sort(),
    }),
  );

export const idleKindRows = (): NamedRow[] =>
  rowsOf(
    Object.entries(idleKinds).map(([name, why]) => {
      const kind = name.replace(/\..*/, '');
      return [kind, `${why.charAt(0).toUpperCase()}${why.slice(1)}. ${partialUses[kind] ?? ''}`.trim()];
    }),
  );

export const flagRows = (): NamedRow[] =>
  Object.entries(simulatedFlags).flatMap(([names, flags]) => {
    const text = flags
      .replace(/[:?…]|\|.*/g, '')
      .replaceAll(',', ' ')
      .trim();
    return text ? { names: names.split(' '), text: `\`${text}\`` } : [];
  });
