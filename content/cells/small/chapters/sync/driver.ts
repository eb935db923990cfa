/** Runs commands.yaml with a kubelet that stops at sync.ts. */
import { runOnNode } from '../node.ts';

await runOnNode();
