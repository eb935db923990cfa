import type { Session } from '../session.ts';
import type { Printer, PrinterOptions } from './printable.ts';

/** Loads the printer that `-o` selects. Returns undefined if the verb should use its default output. */
export async function loadPrinter(session: Session, options: PrinterOptions): Promise<Printer | undefined> {
  const output = session.flags.get('output');
  if (output + session.flags.get('template') === '' || (options.forGet && output === 'wide'))
    return undefined;
  const { outputPrinter } = await session.environment.sim.load(() => import('./printers.ts'));
  return outputPrinter(session, options);
}
