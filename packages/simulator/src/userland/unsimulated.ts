/**
 * Returns the message for a tool or flag that isn't simulated, so that readers don't mistake the gap for a
 * failure.
 */
export const describeUnsimulated = (what: string): string => `${what} isn't simulated on this page.`;
