/** Joins the events that the components declare in their own trace-events.ts into `EventData`. */

import type { ApiServerEvents } from '../apiserver/trace-events.ts';
import type { CniEvents } from '../cni/trace-events.ts';
import type { ContainerdEvents } from '../containerd/trace-events.ts';
import type { ControllerEvents } from '../controllers/own/trace-events.ts';
import type { EtcdEvents } from '../etcd/trace-events.ts';
import type { KubeProxyEvents } from '../kube-proxy/trace-events.ts';
import type { KubectlEvents } from '../kubectl/trace-events.ts';
import type { KubeletEvents } from '../kubelet/trace-events.ts';
import type { RuncEvents } from '../runc/trace-events.ts';
import type { SchedulerEvents } from '../scheduler/trace-events.ts';
import type { WireEvents } from '../wire/trace-events.ts';
import type { ComparisonEvents } from '../workbench/comparison/trace-events.ts';
import type { TrialEvents } from '../workbench/trial/trace-events.ts';
import type { FaultEvents } from './faults.ts';

declare module '../trace/events.ts' {
  interface EventData
    extends KubectlEvents,
      WireEvents,
      ApiServerEvents,
      EtcdEvents,
      SchedulerEvents,
      ComparisonEvents,
      ControllerEvents,
      KubeletEvents,
      ContainerdEvents,
      KubeProxyEvents,
      CniEvents,
      RuncEvents,
      TrialEvents,
      FaultEvents {}
}

export type { Actor, EventData, EventKind, TraceEvent } from '../trace/events.ts';
