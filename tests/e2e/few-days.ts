/** A scheduling workbench's program with two busy days, because all 30 take seconds. */
export const withFewDays = (text: string): string => text.replace('  figures,', '$& days: 2,');
