import { type Signal, signal } from '@preact/signals';
import type { ComponentChildren } from 'preact';

/** What a class shows on a workbench, in place of the goal for people who read alone. */
export const classTask: Signal<ComponentChildren> = signal(undefined);
