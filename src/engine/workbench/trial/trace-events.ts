/** The trace events of trying admission rules with `cluster.applyPolicies` and `cluster.sendEach`. */
import type { KubeObject } from '../../api/object.ts';
import type { Micros } from '../../sim/time.ts';
import type { TrialRequest } from './send-options.ts';

/** One of the reader's policies or webhooks. */
export interface TrialRule {
  readonly name: string;
  readonly isValidating: boolean;
  readonly isHook: boolean;
  /** Such as `DELETE of pods, in namespaces with env=prod`. */
  readonly waitsFor: string;
  /** The requests of `sendEach` that it names. */
  readonly requests: readonly TrialRequest[];
  /** The subresources that it names, and that `sendEach` can't send, such as `status`. */
  readonly otherRequests: readonly string[];
  /** It matches requests that the cluster's own parts send all the time. */
  readonly busyWith?: 'pod updates' | 'every resource' | undefined;
  /** Only a policy tells this before it runs. For a hook, see `isUser` in `admission.guessed`. */
  readonly readsUser: boolean;
}

/** A value that the reader didn't supply. */
export interface Guess {
  /** Such as `the labels of the namespace shop`. */
  readonly about: string;
  /** What to paste or type to settle it. */
  readonly advice: string;
  /** How it could be wrong, such as "the namespace has `exempt`". */
  readonly unless: string;
  /** It's a field of the request's `userInfo`. */
  readonly isUser?: true;
}

/** The values in a request that the reader didn't supply. */
export interface FilledIn {
  /** Such as `the values of the PriorityClass high`. Code is in backquotes. */
  readonly values: readonly string[];
  /** Where the request went, if its object names no namespace. */
  readonly namespace?: string;
}

export interface TrialEvents {
  /** A rule read a guess, or a guess decided whether it ran. */
  'admission.guessed': Guess & {
    readonly request: number;
    readonly rule: string;
    readonly isValidating: boolean;
    /** What the rule made of the guess. A change counts as `objected`. `missing` is an error, because the guess lacks a field. */
    readonly outcome: 'passed' | 'objected' | 'missing';
  };
  /** A hook got these values. We can't tell whether its answer rests on them. */
  'admission.filled': FilledIn & { readonly request: number };
  /** The rules are in place, and a file's objects are sent next. */
  'trial.started': {
    readonly file: string;
    readonly wanted: 'policies' | 'objects';
    readonly request: TrialRequest;
    readonly rules: readonly TrialRule[];
  };
  /** All objects have been sent, and a rule has read something that may explain its answers. */
  'trial.read': {
    readonly rule: string;
    /** The kinds of the objects that the rule ran on. */
    readonly kinds: readonly string[];
    /** If the rule failed or had no effect: the fields that it read and no object has, such as `['spec', 'hostPID']`. */
    readonly absent: readonly (readonly string[])[];
    /** The simulated time at which a hook first read `Date`, if it did. */
    readonly dateReadAt?: Micros;
  };
  /** A file can't be used, so the program stops with this error. */
  'trial.failed': {
    readonly file: string;
    readonly line: number;
    readonly message: string;
    /** Its objects were read, but the API server refused a part of a policy. */
    readonly wasRead: boolean;
  };
  /** This is the cause of the program's next request, which is about this object. */
  'manifest.sent': {
    readonly object: KubeObject;
    /** A policy's bindings and params count as `policy`. The rules don't see an `assumed` object, which the trial needs. */
    readonly purpose: 'policy' | 'assumed' | 'trial';
  };
  /** What became of an object. There's one for each line of the result. */
  'manifest.tried': {
    readonly object: KubeObject;
    readonly namespace: string;
    readonly operation: TrialRequest;
    /** The id of the `manifest.sent` that counts. It's missing if the object couldn't be sent. */
    readonly sent?: number;
    /** Missing if admission let the request through. */
    readonly refusal?: string;
    /** For a Job or a Pod that stands in for a controller's: the id of its workload's `manifest.tried`. */
    readonly workload?: number;
  };
  /** A warning about a line of a file, or what was assumed for it. */
  'manifest.noted': {
    readonly file: string;
    readonly line: number;
    readonly message: string;
    readonly isWarning: boolean;
    /** It only says how the trial was set up. Where that decides a result, the result names its guess. */
    readonly isAside?: true;
    /** It's about a policy or a binding in an older version, which was read as `v1`. */
    readonly pasted?: { readonly apiVersion: string; readonly kind: string; readonly name: string };
  };
}
