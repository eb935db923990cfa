/** Sends requests from the node with curl, and asks conntrack which Pod each one went to. */
import { setTimeout } from 'node:timers/promises';
import { outcomeOf, REQUESTS_PER_SECOND, TIMEOUT_SECONDS } from '../../golden/adapters/life/recording.ts';
import type { Machine, Stop } from './machine.ts';
import type { Observer } from './observer.ts';

/** The next request's source port, which identifies it in conntrack. It's below Linux's ephemeral range. */
let nextPort = 10_000 + (Math.floor(Date.now() / 10) % 10_000);

/** Defines the Bash function `pause`, which sleeps without starting a process. */
const PAUSE = 'exec 9<> <(:); pause() { read -r -u 9 -t $1; }';

export class Traffic {
  sent = 0;
  lost = 0;
  readonly #machine: Machine;
  readonly #observer: Observer;

  constructor(machine: Machine, observer: Observer) {
    this.#machine = machine;
    this.#observer = observer;
  }

  async once(address: string): Promise<void> {
    const stop = await new Promise<Stop>((resolve) => {
      const stop = this.#send(address, 'request $port', () => resolve(stop));
    });
    await stop();
  }

  start(address: string): Stop {
    const loop = `while :; do request $port & ((port++)); pause ${1 / REQUESTS_PER_SECOND}; done`;
    const stops = [this.#send(address, loop), ...this.#watchListeners()];
    return async () => void (await Promise.all(stops.map((stop) => stop())));
  }

  /**
   * Runs a script that sends requests. Only lost requests go into the timeline, unless `onAnswer` is passed.
   */
  #send(address: string, script: string, onAnswer?: () => void): Stop {
    const connections = new Map<string, { at: number; to: string }>();
    const answers: string[][] = [];
    const stop = this.#machine.followOnNode(
      `${PAUSE}; port=${nextPort}
      request() {
        start=$EPOCHREALTIME
        error=$(curl -fsS -o /dev/null --noproxy '*' -m ${TIMEOUT_SECONDS} --local-port $1 http://${address}/ 2>&1)
        echo "curl|$1|$start|$?|$error"
      }
      conntrack -E -e NEW -o timestamp -p tcp -d ${address} 2>/dev/null &
      pause 0.5; ${script}; wait`,
      (line) => {
        const [, at, port = '', to = ''] = /^\[([\d.]+)\s*\].*? sport=(\d+) .* src=([\d.]+)/.exec(line) ?? [];
        if (at) connections.set(port, { at: Number(at) * 1_000, to });
        if (!line.startsWith('curl|')) return;
        answers.push(line.split('|'));
        if (onAnswer) void setTimeout(200).then(onAnswer);
      },
    );
    return async () => {
      await stop();
      nextPort = 10_000 + ((nextPort + answers.length + 100) % 20_000);
      for (const [, port = '', start, exitCode = '', error] of answers.splice(0)) {
        const { at = Number(start) * 1_000, to = '' } = connections.get(port) ?? {};
        const outcome = outcomeOf(Number(exitCode));
        const pod = this.#observer.pods.get(to);
        this.sent++;
        if (outcome !== 'answered') this.lost++;
        if (onAnswer || outcome !== 'answered')
          this.#observer.note(at, { kind: 'request', outcome, ...(pod && { pod }), ...(error && { error }) });
      }
    };
  }

  /** Connects to each running Pod every 20 ms, to see when it stops listening. */
  #watchListeners(): Stop[] {
    return [...this.#observer.pods]
      .filter(([address]) => address.includes('.'))
      .map(([address, pod]) =>
        this.#machine.followOnNode(
          `${PAUSE}; while { true <>/dev/tcp/${address}/80; } 2>/dev/null; do pause 0.02; done; echo $EPOCHREALTIME`,
          (at) => this.#observer.note(Number(at) * 1_000, { kind: 'node', pod, what: 'port closed' }),
        ),
      );
  }
}
