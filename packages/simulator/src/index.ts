/** Everything that a reader's program can import from `#engine`, including the plugin API. */

export type { ApiRequest, ApiResponse, ClientCertificate, PatchType, Watch } from './api/client/client.ts';
export { ApiClient } from './api/client/client.ts';
export type { CronJob, Job } from './api/generated/batch-v1.ts';
export type { Ingress, NetworkPolicy } from './api/generated/networking-v1.ts';
export type { PatchOperation } from './api/patch/json-patch.ts';
export type * from './api/types/apps-v1.ts';
export type { AuditEvent, AuditLevel, AuditPolicy, AuditRule, AuditStage } from './api/types/audit-v1.ts';
export type { DaemonSet } from './api/types/daemonsets-v1.ts';
export type * from './api/types/policy-v1.ts';
export type {
  AdmissionRequest,
  HookRule,
  HookSettings,
  MutatingHook,
  MutatingWebhook,
  ReviewResponse,
  ValidatingHook,
  ValidatingWebhook,
} from './apiserver/admission/hooks.ts';
export type { PluginOrder } from './apiserver/admission/order.ts';
export { pluginOrder } from './apiserver/admission/order.ts';
export type { Draft } from './apiserver/admission/patched.ts';
export { patchBetween, patched } from './apiserver/admission/patched.ts';
export { AdmissionRecord, admissionRecordOf } from './apiserver/admission/record.ts';
export type { AdmissionReview } from './apiserver/admission/webhook-server.ts';
export type { PodVersion, PodVersions } from './apiserver/storage/pod-versions.ts';
export type { StoredValue } from './apiserver/storage/stored-value.ts';
export type { OutstandingCall } from './cluster/cluster.ts';
export { Cluster } from './cluster/cluster.ts';
export { compareSchedulers } from './cluster/compare-schedulers.ts';
export type { Fault } from './cluster/faults.ts';
export type { Host } from './cluster/host.ts';
export { host } from './cluster/host.ts';
export type { Exchange, TextRequest, TextResponse } from './cluster/kubectl-at.ts';
export { kubectlAt } from './cluster/kubectl-at.ts';
export type { NodeOptions } from './cluster/node-options.ts';
export type { ClusterOptions } from './cluster/options.ts';
export type { PromptAnswer, PromptRequest } from './cluster/prompt.ts';
export type { LoggedRequest, RequestFilter, RequestLog } from './cluster/request-log.ts';
export type { Actor, EventData, EventKind, TraceEvent } from './cluster/trace-events.ts';
export type { ReceivedEvent, WatchLog } from './cluster/watch-log.ts';
export type { Layer, Layers } from './containerd/images/layers.ts';
export type { Pulls, RegistryRequest } from './containerd/images/pulls.ts';
export type {
  ByteRow,
  ChainLink,
  Displayable,
  TableCell,
  TableColumn,
  Tone,
  View,
  WrittenLine,
  WrittenVersion,
} from './display/display.ts';
export { diffLines, display, printView } from './display/display.ts';
export type { EtcdControls, EtcdFaults, MemberStatus, NetworkFaults } from './etcd/members/controls.ts';
export type { EtcdOptions } from './etcd/members/settings.ts';
export type { Completion, Completions } from './kubectl/cmd/completion.ts';
export type { CommandOptions, CommandProgress, Terminal } from './kubectl/terminal/terminal.ts';
export * from './plugin-surface.ts';
export type { SystemCalls } from './runc/container-system-calls.ts';
export type { OciMount, OciNamespace, OciSpec } from './runc/oci-spec.ts';
export type { SystemCall } from './runc/system-calls.ts';
export type { NodeDecision, PluginScore } from './scheduler/decision.ts';
export { compareDecisions, Decision, decisionOf } from './scheduler/decision.ts';
export type {
  ExtenderArgs,
  ExtenderFilterResult,
  HostPriorityList,
} from './scheduler/extenders/extender-v1.ts';
export { fitErrorMessage } from './scheduler/framework/fit-error.ts';
export { VolumeBinder } from './scheduler/volumes/volume-binder.ts';
export type { NodeChange } from './scheduler/what-if.ts';
export type { HttpAnswer, HttpRequest } from './sim/http.ts';
export type { Injection, RealClock } from './sim/simulation.ts';
export { NeverSettledError, ProcessError } from './sim/simulation.ts';
export type { StandInOptions } from './sim/stand-ins.ts';
export type { Step } from './sim/step.ts';
export type { Duration, Micros } from './sim/time.ts';
export { formatDuration, parseDuration } from './sim/time.ts';
export type { Phase, StepInfo } from './trace/steps.ts';
export { phaseTitles, steps } from './trace/steps.ts';
export { formatEvent } from './trace/text.ts';
export type { UntracedWrite } from './trace/trace.ts';
export { Trace } from './trace/trace.ts';
export type { Field } from './wire/capture/fields.ts';
export type {
  OutsideAnswer,
  OutsideClients,
  OutsideRequest,
  ServeOptions,
} from './wire/http/outside-clients.ts';
export type { ProxyOptions } from './wire/http/proxy.ts';
export type { Frame } from './wire/http2/frame-decoder.ts';
export type { Packet } from './wire/tcp.ts';
export type { TrafficKeys } from './wire/tls/key-schedule.ts';
export type { TlsRecord } from './wire/tls/record.ts';
export type { Wire } from './wire/wire.ts';
export type {
  AbsentRead,
  ComparedDay,
  Comparison,
  ComparisonOptions,
  DayFigures,
  DayOutcome,
  Misread,
  UntestedField,
} from './workbench/comparison/comparison.ts';
export type { SendOptions } from './workbench/trial/send-options.ts';
export { FileError, readFile } from './workstation/program-files.ts';
