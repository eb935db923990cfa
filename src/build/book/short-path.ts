/** The short path: the steps that a developer needs most, for someone who has only read the story. */
import { type BookStep, bookSteps } from './steps.ts';

const names = ['pleg', 'first-request', 'deleting', 'coming-back', 'rollout', 'node-dies'];

export const shortPath = (): BookStep[] => bookSteps().filter(({ name }) => names.includes(name));

/** The query tells the step's ending that the reader came by the path. */
export const onShortPath = ({ path }: BookStep): string => `${path}?short-path`;
