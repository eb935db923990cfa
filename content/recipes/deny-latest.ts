import { webhook } from './deny-latest/webhook.ts';
import { showCommands } from './results.ts';

await showCommands({ validating: [webhook] }, ['run web --image nginx', 'run web --image nginx:1.30']);
