import type { LimitRange } from '../../../api/generated/core-v1.ts';
import type { Resource } from '../../resource.ts';
import { resourceNames } from '../served-names.ts';

/**
 * The LimitRange resource.
 * Source: pkg/registry/core/limitrange, pkg/apis/core/v1/defaults.go `SetDefaults_LimitRangeItem`.
 */
export const limitRanges: Resource<LimitRange> = {
  ...resourceNames('v1', 'limitranges'),
  defaults: ({ spec }) => {
    for (const item of spec?.limits ?? []) {
      if (item.type !== 'Container') continue;
      const defaultLimits = { ...item.max, ...item.default };
      const defaultRequests = { ...item.min, ...defaultLimits, ...item.defaultRequest };
      if (Object.keys(defaultLimits).length > 0) item.default = defaultLimits;
      if (Object.keys(defaultRequests).length > 0) item.defaultRequest = defaultRequests;
    }
  },
  allocate: (draft, { random }) => {
    draft.metadata.name ||= random.uuid();
  },
  loadValidation: () => import('../../validation/limit-range.ts'),
};
