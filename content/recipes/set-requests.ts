import { showCommands } from './results.ts';
import { webhook } from './set-requests/webhook.ts';

await showCommands({ mutating: [webhook] }, [
  'run web --image nginx',
  "get pod web -o jsonpath='{.spec..requests}'",
]);
