/** Kinds that configure or limit Pods. They load on demand, and registry.ts has their names. */
import type { Resource } from '../../resource.ts';
import { configMaps } from '../core/configmaps.ts';
import { limitRanges } from '../core/limitranges.ts';
import { resourceQuotas } from '../core/resourcequotas.ts';
import { secrets } from '../core/secrets.ts';
import { services } from '../networking/services.ts';
import { podDisruptionBudgets } from './poddisruptionbudgets.ts';
import { priorityClasses } from './priorityclasses.ts';
import { runtimeClasses } from './runtimeclasses.ts';

export const kinds = [
  configMaps,
  limitRanges,
  podDisruptionBudgets,
  priorityClasses,
  resourceQuotas,
  runtimeClasses,
  secrets,
  services,
] as readonly Resource[];
