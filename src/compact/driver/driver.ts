/** Runs a card's commands.yaml. */
import { runCommands } from './run-commands.ts';
import { Terminal } from './terminal.ts';

await runCommands(new Terminal());
