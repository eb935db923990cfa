/** The default files and commands of the "Your cluster" page, joined into one text. */
import admission from '../../../../content/cells/small/admission.ts?raw';
import web from '../../../../content/cells/small/controller/web.yaml?raw';
import custom from '../../../../content/cells/small/custom.ts?raw';
import reconcile from '../../../../content/cells/small/reconcile.ts?raw';
import schedule from '../../../../content/cells/small/schedule.ts?raw';
import update from '../../../../content/cells/small/update.ts?raw';
import { FIRST_COMMAND, withCommands, withTabs } from './cluster-text.ts';

const tabs = Object.entries({
  'admission.ts': admission,
  'update.ts': update,
  'schedule.ts': schedule,
  'reconcile.ts': reconcile,
  'custom.ts': custom,
  'web.yaml': web,
}).map(([name, text]) => [name, text.replaceAll('\r\n', '\n').trimEnd()]);

export const bookCluster: string = withCommands(withTabs('', Object.fromEntries(tabs)), [FIRST_COMMAND]);
