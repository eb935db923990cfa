/** The trace events of trying admission rules with `cluster.applyPolicies` and `cluster.sendEach`. */
import type { KubeObject } from '../../api/object.ts';
import type { Micros } from '../../sim/time.ts';
import type { TrialRequest } from './send-options.ts';

/** One of the reader's policies or webhooks. */
export interface TrialRule {
  readonly name: string;
  readonly isValidating: boolean;
  readonly isHook: boolean;
  /** Describes the requests that the rule matches, such as `DELETE of pods, in namespaces with env=prod`. */
  readonly waitsFor: string;
  /** The types of request that the rule matches and `sendEach` can send. */
  readonly requests: readonly TrialRequest[];
  /** The subresources that the rule matches but `sendEach` can't send, such as `status`. */
  readonly otherRequests: readonly string[];
  /** Set if the rule matches requests that the cluster's components send all the time. */
  readonly busyWith?: 'pod updates' | 'every resource' | undefined;
  /** Whether the rule's CEL mentions the user. A hook's reads only show at run time, as `Guess.isUser`. */
  readonly readsUser: boolean;
}

/** A value that the trial had to assume, because the reader didn't supply it. */
export interface Guess {
  /** What was guessed, such as `the labels of the namespace shop`. */
  readonly about: string;
  /** What the reader can paste or type to supply the real value. */
  readonly advice: string;
  /** How the guess could be wrong, such as "the namespace has `exempt`". */
  readonly unless: string;
  /** Whether the value is a field of the request's `userInfo`. */
  readonly isUser?: true;
}

/** The values in a request that the reader didn't supply. */
export interface FilledIn {
  /** A description of each value, such as `the values of the PriorityClass high`. Backticks mark code. */
  readonly values: readonly string[];
  /** The namespace that the request went to, if its object doesn't name one. */
  readonly namespace?: string;
}

/** A request that gives an allowed Pod a value for which `rule` rejects new Pods. */
export interface Gap {
  readonly rule: string;
  readonly request: 'update' | 'resize' | 'ephemeralcontainers';
  readonly pod: string;
  /** The kubectl command that sends the request. */
  readonly command: string;
  /** How to close the gap: instructions, in which backticks mark code, each with the code to paste. */
  readonly fix: readonly (readonly [instruction: string, code?: string])[];
}

export interface TrialEvents {
  /** A rule read a guessed value, or such a value decided whether the rule ran. */
  'admission.guessed': Guess & {
    readonly request: number;
    readonly rule: string;
    readonly isValidating: boolean;
    /**
     * The rule's answer. A mutation counts as `objected`. `missing` means that it failed on a field that the
     * guess lacks.
     */
    readonly outcome: 'passed' | 'objected' | 'missing';
  };
  /** A hook received these guessed values. We can't tell whether its answer depends on them. */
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
    /**
     * The fields that the rule read but no object has, such as `['spec', 'hostPID']`. Only filled in if the
     * rule failed or had no effect.
     */
    readonly absent: readonly (readonly string[])[];
    /** The simulated time at which a hook first read `Date`, if it did. */
    readonly dateReadAt?: Micros;
  };
  /** The search for gaps has ended. It tried this many of the `allowed` and of the `rejected` Pods. */
  'trial.searched': { readonly allowed: number; readonly rejected: number; readonly gaps: readonly Gap[] };
  /** A file can't be used, so the program stops with this error. */
  'trial.failed': {
    readonly file: string;
    readonly line: number;
    readonly message: string;
    /**
     * Whether the file was parsed successfully, so the error is the API server's rejection of a part of a
     * policy.
     */
    readonly wasRead: boolean;
  };
  /** The program is about to send a request for this object. This event is that request's cause. */
  'manifest.sent': {
    readonly object: KubeObject;
    /**
     * Why it's sent: as a `policy`, binding or params, as an `assumed` prerequisite that bypasses the rules,
     * or as an object under `trial`.
     */
    readonly purpose: 'policy' | 'assumed' | 'trial';
  };
  /** The result for one object. There's one such event for each row of the results. */
  'manifest.tried': {
    readonly object: KubeObject;
    readonly namespace: string;
    readonly operation: TrialRequest;
    /** The ID of the final attempt's `manifest.sent` event. Undefined if the object couldn't be sent. */
    readonly sent?: number;
    /** The error message. Undefined if the request was admitted. */
    readonly refusal?: string;
    /**
     * The ID of the owner's `manifest.tried` event, if the trial sent this object on behalf of a controller.
     */
    readonly workload?: number;
  };
  /** A warning about a line of a file, or what was assumed for it. */
  'manifest.noted': {
    readonly file: string;
    readonly line: number;
    readonly message: string;
    readonly isWarning: boolean;
    /**
     * Whether the note only describes the trial's setup. A result that depends on the setup reports its own
     * guess.
     */
    readonly isAside?: true;
    /** The policy or binding as it was pasted, if the note says that its older version was read as `v1`. */
    readonly pasted?: { readonly apiVersion: string; readonly kind: string; readonly name: string };
  };
}
