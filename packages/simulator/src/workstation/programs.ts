/**
 * The programs on the workstation, where the reader runs kubectl, and the error message for any other
 * program.
 */
import { describeUnsimulated } from '../userland/unsimulated.ts';

export const programs: readonly string[] =
  'awk base64 basename bash cat chmod column cp curl cut date df diff dirname du echo egrep env false find free grep head hostname jq k kubectl less ln ls minikube mkdir mktemp more mv nl printenv printf pwd rev rm rmdir sed seq sh sleep sort ssh stat tac tail tar tee test time timeout touch tr true uname uniq uptime watch wc which xargs yes'.split(
    ' ',
  );

export const nodePrograms: readonly string[] =
  'crictl dmesg ip iptables-save journalctl netstat ps service ss systemctl'.split(' ');

export const describeMissingProgram = (name: string): string =>
  nodePrograms.includes(name)
    ? `${name} runs on a node. Log in to one first, as with ssh node-1.`
    : describeUnsimulated(name);
