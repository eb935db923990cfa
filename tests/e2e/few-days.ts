/** Edits the scheduling workbench's program to simulate two busy days, because all 30 take seconds. */
export const withFewDays = (text: string): string => text.replace('  figures,', '$& days: 2,');
