/** Source: k8s.io/apimachinery/pkg/api/errors `NewGenericServerResponse`. */
import { goQuote } from '../encoding/go-quote.ts';

type GenericError = readonly [reason: string, message: string];

const genericErrors: Readonly<Record<number, GenericError>> = {
  400: ['BadRequest', 'the server rejected our request for an unknown reason'],
  401: ['Unauthorized', 'the server has asked for the client to provide credentials'],
  404: ['NotFound', 'the server could not find the requested resource'],
  405: ['MethodNotAllowed', 'the server does not allow this method on the requested resource'],
  406: ['NotAcceptable', 'the server was unable to respond with a content type that the client supports'],
  409: ['Conflict', 'the server reported a conflict'],
  422: ['Invalid', 'the server rejected our request due to an error in our request'],
  429: ['TooManyRequests', 'the server has received too many requests and has asked us to try again later'],
  503: ['ServiceUnavailable', 'the server is currently unable to handle the request'],
  504: [
    'Timeout',
    'the server was unable to return a response in the time allotted, but may still be processing the request',
  ],
};

/** Returns the error that a Go client reports for a failed response whose body, `text`, isn't a Status. */
export function describeGenericError(status: number, text: string): GenericError {
  if (status === 403) return ['Forbidden', text];
  if (status === 415) return ['UnsupportedMediaType', text];
  return (
    genericErrors[status] ??
    (status >= 500
      ? [
          'InternalError',
          `an error on the server (${goQuote(text)}) has prevented the request from succeeding`,
        ]
      : ['', `the server responded with the status code ${status} but did not return more information`])
  );
}
