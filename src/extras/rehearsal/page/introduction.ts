export const INTRODUCTION =
  'See what a rollout, a drain and a dead node would do to your manifest, before they happen.';
