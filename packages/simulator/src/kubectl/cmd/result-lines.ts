/** The lines that several commands print as their result. */

import { type Printable, type Printer, printedName } from '../printers/printable.ts';
import type { Session } from '../session.ts';

/** Prints the object as `-o` asks, or else a line such as `pod/nginx edited`. */
export function printResult(session: Session, printer: Printer | undefined, object: object, result: string) {
  session.stdout += printer
    ? printer(object as Printable)
    : `${printedName(object as Printable)} ${result}\n`;
}

export function printNoResourcesFound(
  session: Session,
  inNamespace = !session.flags.on('all-namespaces'),
): void {
  session.stderr += `No resources found${inNamespace ? ` in ${session.namespace} namespace.` : ''}\n`;
}
