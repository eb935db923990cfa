/**
 * Runs the test files that call `vi.resetModules` last. Files share a worker, so after a reset, the next files
 * would have to load their modules, bundle the engine and run the book's programs again.
 */
import { readFileSync } from 'node:fs';
import { BaseSequencer, type TestSpecification } from 'vitest/node';

const resetsModules = ({ moduleId }: TestSpecification): boolean =>
  /\b(?:resetModules|setUpFakePage)\(/.test(readFileSync(moduleId, 'utf8'));

export class ResetsLastSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    const last = sorted.filter(resetsModules);
    return [...sorted.filter((file) => !last.includes(file)), ...last];
  }
}
