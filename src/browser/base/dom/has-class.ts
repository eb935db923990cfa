/** Whether the book comes from the server of a class. Only that server sets this cookie (class-requests.ts). */
export const hasClass = (): boolean => document.cookie.includes('one-pod-class=');
