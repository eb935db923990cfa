/** Runs commands.yaml with both halves of the kubelet. */
import { runOnNode } from '../node.ts';
import { keepRunning } from '../report.ts';

await runOnNode(keepRunning);
