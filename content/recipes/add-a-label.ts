import { webhook } from './add-a-label/webhook.ts';
import { showCommands } from './results.ts';

await showCommands({ mutating: [webhook] }, ['run web --image nginx', 'label pod web --list']);
