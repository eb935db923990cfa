/** The default files and commands of the "Your cluster" page, joined into one text. */

import web from '../../../../content/cells/small/controller/web.yaml?raw';
import admission from '../../../compact/admission.ts?raw';
import custom from '../../../compact/custom.ts?raw';
import reconcile from '../../../compact/reconcile.ts?raw';
import schedule from '../../../compact/schedule.ts?raw';
import update from '../../../compact/update.ts?raw';
import { withCommands } from '../../widgets/cluster/commands-text.ts';
import { FIRST_COMMAND, withTabs } from './cluster-text.ts';

const tabs = Object.entries({
  'admission.ts': admission,
  'update.ts': update,
  'schedule.ts': schedule,
  'reconcile.ts': reconcile,
  'custom.ts': custom,
  'web.yaml': web,
}).map(([name, text]) => [name, text.replaceAll('\r\n', '\n').trimEnd()]);

export const bookCluster: string = withCommands(withTabs('', Object.fromEntries(tabs)), [FIRST_COMMAND]);
