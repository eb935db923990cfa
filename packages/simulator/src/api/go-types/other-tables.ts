/** Registers the type tables that load on demand. Import this file for kinds that tables.ts doesn't have. */
import { admissionregistrationV1 } from './generated/admissionregistration-v1.ts';
import { apiextensionsV1 } from './generated/apiextensions-v1.ts';
import { apiregistrationV1 } from './generated/apiregistration-v1.ts';
import { appsV1 } from './generated/apps-v1.ts';
import { authorizationV1 } from './generated/authorization-v1.ts';
import { autoscalingV1 } from './generated/autoscaling-v1.ts';
import { autoscalingV2 } from './generated/autoscaling-v2.ts';
import { batchV1 } from './generated/batch-v1.ts';
import { certificatesV1 } from './generated/certificates-v1.ts';
import { discoveryV1 } from './generated/discovery-v1.ts';
import { flowcontrolV1 } from './generated/flowcontrol-v1.ts';
import { networkingV1 } from './generated/networking-v1.ts';
import { nodeV1 } from './generated/node-v1.ts';
import { rbacV1 } from './generated/rbac-v1.ts';
import { resourceV1 } from './generated/resource-v1.ts';
import { schedulingV1 } from './generated/scheduling-v1.ts';
import { storageV1 } from './generated/storage-v1.ts';
import { addTables } from './tables.ts';

addTables({
  admissionregistration: admissionregistrationV1,
  apiextensions: apiextensionsV1,
  apiregistration: apiregistrationV1,
  apps: appsV1,
  authorization: authorizationV1,
  autoscaling: autoscalingV1,
  autoscalingv2: autoscalingV2,
  batch: batchV1,
  certificates: certificatesV1,
  discovery: discoveryV1,
  flowcontrol: flowcontrolV1,
  networking: networkingV1,
  node: nodeV1,
  rbac: rbacV1,
  resource: resourceV1,
  scheduling: schedulingV1,
  storage: storageV1,
});
