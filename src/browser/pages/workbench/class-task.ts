import { type Signal, signal } from '@preact/signals';
import type { ComponentChildren } from 'preact';

/** The instructor's task during a class. A workbench shows it instead of its usual goal. */
export const classTask: Signal<ComponentChildren> = signal(undefined);
