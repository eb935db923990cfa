/** Stores each participant's last state in each task in class.sqlite, so that it survives a restart. */
import type { DatabaseSync } from 'node:sqlite';
import type { TaskState } from '../../explain/task-status.ts';

export interface Activity {
  readonly state: TaskState;
  /** When the state began, in milliseconds since 1970. It's null until they start the task. */
  readonly since: number | null;
  /** The ID of the earlier puzzle that the participant is still on. */
  readonly earlierTask: string | null;
}

export const NO_ACTIVITY: Activity = { state: 'not started', since: null, earlierTask: null };

export class ActivityStore {
  readonly #database: DatabaseSync;

  constructor(database: DatabaseSync) {
    this.#database = database;
  }

  /** Returns a participant's activities, by task ID. */
  of(participant: number): Map<string, Activity> {
    const rows = this.#database
      .prepare(
        'SELECT task, state, since, earlier_task AS earlierTask FROM activities WHERE participant = ? ORDER BY task',
      )
      .all(participant);
    return new Map(rows.map(({ task, ...activity }) => [String(task), activity as unknown as Activity]));
  }

  update(participant: number, task: string, change: Partial<Activity>): void {
    const { state, since, earlierTask } = { ...NO_ACTIVITY, ...this.of(participant).get(task), ...change };
    this.#database
      .prepare(
        'REPLACE INTO activities (participant, task, state, since, earlier_task) VALUES (?, ?, ?, ?, ?)',
      )
      .run(participant, task, state, since, earlierTask);
  }
}
