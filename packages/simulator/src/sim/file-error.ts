/** An error on a line of a YAML file. The page marks that line, which counts from 1. */
export class FileError extends Error {
  override readonly name = 'FileError';
  readonly file: string;
  readonly line: number;

  constructor(file: string, line: number, message: string) {
    super(message);
    this.file = file;
    this.line = line;
  }
}
