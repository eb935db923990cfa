import type { Client } from './client.ts';
import { schedule } from './schedule.ts';
import { keepScheduling } from './scheduling.ts';

export function scheduler(api: Client): Promise<void> {
  return keepScheduling(api, schedule);
}
