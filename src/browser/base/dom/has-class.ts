/**
 * Whether the book is served by a classroom server. Only that server sets this cookie (class-requests.ts).
 */
export const isServedByClassServer = (): boolean => document.cookie.includes('one-pod-class=');
