/**
 * Validates a Node's deprecated `preferAvoidPods` annotation.
 * Source: pkg/apis/core/validation `ValidateAvoidPodsInNodeAnnotations`.
 */

import { DecodeError, decodeAs } from '../../api/go-json/go-decoder.ts';
import { parseJson } from '../../api/go-json/json-text.ts';
import { ParseError } from '../../api/go-json/json-values.ts';
import { goType } from '../../api/go-types/go-types.ts';
import type { DeepReadonly, ObjectMeta, OwnerReference } from '../../api/object.ts';
import type { ErrorList } from '../../api/validation/field-errors.ts';
import { eachItem } from './checks.ts';

const KEY = 'scheduler.alpha.kubernetes.io/preferAvoidPods';

interface AvoidPods {
  readonly preferAvoidPods?: readonly {
    readonly podSignature?: { readonly podController?: OwnerReference };
  }[];
}

export function validateAvoidPods({ annotations }: DeepReadonly<ObjectMeta>, errors: ErrorList): void {
  const text = annotations?.[KEY];
  if (!text) return;
  try {
    const { preferAvoidPods = [] } = decodeAs(goType('core.AvoidPods'), parseJson(text)).value as AvoidPods;
    eachItem(preferAvoidPods, `metadata.annotations.${KEY}`, ({ podSignature }, at) => {
      const field = `${at}.PodSignature`;
      if (!podSignature?.podController) errors.required(field);
      else if (!podSignature.podController.controller)
        errors.invalid(`${field}.PodController.Controller`, false, 'must point to a controller');
    });
  } catch (error) {
    if (!(error instanceof ParseError || error instanceof DecodeError)) throw error;
    errors.invalid('metadata.annotations.AvoidPods', KEY, error.message);
  }
}
