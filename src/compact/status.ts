const codes = {
  BadRequest: 400,
  Forbidden: 403,
  NotFound: 404,
  AlreadyExists: 409,
  Conflict: 409,
  InternalError: 500,
};

/** The API server says no. kubectl prints the message. */
export class Status extends Error {
  reason: keyof typeof codes;

  constructor(reason: Status['reason'], message: string) {
    super(message);
    this.reason = reason;
  }

  toResponse(): Response {
    const { reason, message } = this;
    const code = codes[reason] ?? codes.BadRequest;
    const body = { status: 'Failure', reason, message, code };
    const type = { apiVersion: 'v1', kind: 'Status' };
    return json({ ...type, ...body }, code);
  }
}

export function unsupported(what: string): never {
  const message = `this control plane doesn't support ${what}`;
  throw new Status('BadRequest', message);
}

export const headers = { 'Content-Type': 'application/json' };

export function json(body: object, status = 200): Response {
  const text = JSON.stringify(body);
  return new Response(text, { status, headers });
}
