/** Finds the hooks in a program, and calls them as the book's API server does. */

import { deepFreeze, isJsonObject } from '@one-pod/simulator/api/object.ts';
import {
  decodeHookResponse,
  ignoredField,
} from '@one-pod/simulator/internal/apiserver/admission/hook-call.ts';
import {
  describeIgnoredField,
  describeUnreadableResponse,
} from '@one-pod/simulator/internal/apiserver/admission/response-advice.ts';
import type { AdmissionRequest, KubeObject, MutatingHook, ReviewResponse } from '#engine';
import { type ProgramRun, programFiles } from '../program.ts';
import { selectExports } from '../service/select-exports.ts';
import { UserError } from '../user-error.ts';
import { adaptChapterHooks } from './chapter-hooks.ts';
import { isMutatingExport } from './declared-kind.ts';

type Hook = MutatingHook<KubeObject>;

/** A hook's configuration, with defaults filled in. */
export interface HookSettings extends Pick<Hook, 'name' | 'rules'> {
  readonly mutates: boolean;
  /** The URL path that serves the hook, such as `/mutate/add-team.example.com`. */
  readonly path: string;
  readonly failurePolicy: 'Fail' | 'Ignore';
  readonly timeoutSeconds: number;
  readonly sideEffects: 'None' | 'NoneOnDryRun';
  readonly namespaceSelector: Hook['namespaceSelector'];
  readonly objectSelector: Hook['objectSelector'];
  readonly matchConditions: Hook['matchConditions'];
  readonly reinvocationPolicy: Hook['reinvocationPolicy'];
}

export interface ServedHook {
  readonly hook: Hook;
  readonly settings: HookSettings;
}

export interface HookOptions {
  readonly file: string;
  /** Whether to treat all exported hooks as validating, whatever their types say. */
  readonly validating: boolean;
}

/** The `response` of an AdmissionReview, without its uid. */
export interface WireResponse extends Omit<ReviewResponse, 'patch'> {
  readonly patch?: string;
  readonly patchType?: 'JSONPatch';
}

/**
 * Returns the hooks of the program's last cluster that has any, or else the exported hooks. A chapter's file
 * gets two hooks. Throws a UserError if there are none.
 */
export function findHooks(program: ProgramRun, { file, validating }: HookOptions): ServedHook[] {
  const collectHooks = (values: readonly unknown[] = [], mutates: boolean): ServedHook[] =>
    [...new Set(values)].filter(isHook).map((hook) => ({ hook, settings: settingsOf(hook, mutates) }));
  if (program.isWrapped) {
    const [mutating, validator] = adaptChapterHooks(program.exports);
    return [...collectHooks([mutating], !validating), ...collectHooks([validator], false)];
  }
  const sources = programFiles().map(({ source }) => source);
  const isMutating = (hook: Hook): boolean => {
    const names = Object.keys(program.exports).filter((name) =>
      [program.exports[name]].flat().includes(hook),
    );
    return !validating && isMutatingExport(names, sources);
  };
  const servedHooks =
    program.options
      .map(({ admission }) => [
        ...collectHooks(admission?.mutating, true),
        ...collectHooks(admission?.validating, false),
      ])
      .findLast((hooks) => hooks.length > 0) ??
    selectExports(program, 'webhook', isHook).flatMap((hook) => collectHooks([hook], isMutating(hook)));
  if (servedHooks.length === 0)
    throw new UserError(
      `${file} has no hook with a review function. Export one: export const webhook = { name, rules, review(request) { … } }.`,
    );
  const paths = servedHooks.map(({ settings }) => settings.path);
  const duplicate = servedHooks.find(({ settings }, index) => paths.indexOf(settings.path) < index);
  if (duplicate)
    throw new UserError(`There are two hooks called ${duplicate.hook.name}. Give each hook its own name.`);
  return servedHooks;
}

export const isHook = (value: unknown): value is Hook =>
  isJsonObject(value) && typeof value['review'] === 'function';

function settingsOf(hook: Hook, mutates: boolean): HookSettings {
  const { name, rules, failurePolicy = 'Fail', timeoutSeconds = 10, sideEffects = 'None' } = hook;
  const need = (condition: boolean, what: string): void => {
    if (!condition) throw new UserError(`The hook "${name}" needs ${what}.`);
  };
  need(
    /^[a-z\d-]+(?:\.[a-z\d-]+){2,}$/.test(name),
    'a lowercase name with three parts, such as add-team.example.com',
  );
  need(Array.isArray(rules), "rules, such as [{ operations: ['CREATE'], resources: ['pods'] }]");
  need(['Fail', 'Ignore'].includes(failurePolicy), "a failurePolicy of 'Fail' or 'Ignore'");
  need(
    Number.isInteger(timeoutSeconds) && timeoutSeconds >= 1 && timeoutSeconds <= 30,
    'timeoutSeconds from 1 to 30',
  );
  return {
    name,
    rules,
    mutates,
    path: `/${mutates ? 'mutate' : 'validate'}/${name}`,
    failurePolicy,
    timeoutSeconds,
    // Kubernetes doesn't accept `Some` or `Unknown` here, so `callHook` rejects dry runs for such hooks.
    sideEffects: sideEffects === 'None' ? 'None' : 'NoneOnDryRun',
    namespaceSelector: hook.namespaceSelector,
    objectSelector: hook.objectSelector,
    matchConditions: hook.matchConditions,
    reinvocationPolicy: mutates ? hook.reinvocationPolicy : undefined,
  };
}

/**
 * Calls a hook, and converts its response to the wire format. Rejects if the hook throws, or returns
 * something that an API server couldn't read.
 */
export async function callHook(
  { hook, settings }: ServedHook,
  wireRequest: Partial<AdmissionRequest<KubeObject>>,
): Promise<WireResponse> {
  if (wireRequest.dryRun && (hook.sideEffects === 'Some' || hook.sideEffects === 'Unknown'))
    return { allowed: false, status: { code: 400, message: 'it does not support dry run' } };
  // Go leaves out empty fields, but in the book a hook always gets them.
  const userInfo = { username: '', groups: [], ...wireRequest.userInfo };
  const request = {
    name: '',
    namespace: '',
    object: null,
    oldObject: null,
    dryRun: false,
    ...wireRequest,
    userInfo,
  };
  const answer = await hook.review(deepFreeze(request) as AdmissionRequest<KubeObject>);
  let response: ReviewResponse;
  try {
    response = decodeHookResponse(answer);
  } catch {
    throw new UserError(describeUnreadableResponse(answer).slice(0, 400));
  }
  const { allowed, patch, status, auditAnnotations } = response;
  const ignored = ignoredField(answer);
  const warnings = ignored
    ? [...(response.warnings ?? []), `${settings.name}: ${describeIgnoredField(ignored)}`]
    : response.warnings;
  if (!allowed) return { allowed: false, status, warnings, auditAnnotations };
  if (!settings.mutates || !patch?.length) return { allowed, warnings, auditAnnotations };
  const encoded = Buffer.from(JSON.stringify(patch)).toString('base64');
  return { allowed, patchType: 'JSONPatch', patch: encoded, warnings, auditAnnotations };
}
