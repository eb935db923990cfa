/** Reads a file with a dash and a command on each line. Skips empty lines and comments. Lines count from 1. */
export const parseCommands = (text: string): { command: string; line: number }[] =>
  text.split('\n').flatMap((content, at) => {
    const command = content.replace(/^\s*(-|#.*)/, '').trim();
    return command ? { command, line: at + 1 } : [];
  });
