/** Runs the etcd scripts in interactions/, and checks their output. See that folder's README. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { Interaction } from './interaction.ts';

const folder = join(import.meta.dirname, 'interactions');

test.each(readdirSync(folder).filter((name) => name.endsWith('.txt')))(
  'the etcd script %s prints its expected output',
  async (name) => {
    const file = join(folder, name);
    const interaction = new Interaction();
    const blocks = readFileSync(file, 'utf8')
      .trim()
      .split(/\r?\n\r?\n/);
    const played = blocks.map((block) => {
      const input = (block.split('----')[0] ?? '').trim().split(/\r?\n/);
      const commands = input.filter((line) => !line.startsWith('#'));
      if (commands.length === 0) return block;
      const output = commands.flatMap((command) => interaction.run(command));
      return [...input, '----', ...(output.length > 0 ? output : ['ok'])].join('\n');
    });
    await expect(`${played.join('\n\n')}\n`).toMatchFileSnapshot(file);
  },
);
