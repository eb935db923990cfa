/** Messages at the top of a program's card, such as where its text came from. Each stays until it's closed. */
import { effect, type ReadonlySignal, signal } from '@preact/signals';
import type { VNode } from 'preact';
import { SafeAdvice } from '../../base/dom/reload-advice.tsx';

/** The status message next to the Run button. */
export interface CardStatus {
  readonly text: string;
  readonly tone: 'running' | 'done' | 'solved' | 'failed';
  /** Whether the runtime's name can be appended, as in "Ran with your change" + "in a WebContainer". */
  readonly leadsToRuntime?: boolean;
  /** Whether it says how a run has ended. The card hides such a status next to code that waits for Run. */
  readonly isOfRun?: boolean;
}

/** A button's label and click handler. */
export interface CardAction {
  readonly label: string;
  press(): void;
}

export interface Notice {
  readonly message: string;
  readonly tone: 'plain' | 'warning';
  /** The notice's buttons. Pressing one closes the notice, unless the button sets `stays`. */
  readonly actions?: readonly (CardAction & { readonly stays?: boolean; readonly class?: string })[];
}

export class Notices {
  readonly #byName = signal<Readonly<Record<string, Notice | undefined>>>({});

  readonly byName: ReadonlySignal<Readonly<Record<string, Notice | undefined>>> = this.#byName;

  /** Shows a notice, replacing any with the same name. Pass undefined to close it. */
  show(name: string, notice: Notice | undefined): void {
    const before = this.byName.peek();
    if (notice || before[name]) this.#byName.value = { ...before, [name]: notice };
  }

  closeAll(): void {
    this.#byName.value = {};
  }

  /**
   * Closes the current notice with this name once `isOutdated` returns true. Later notices with that name
   * aren't affected.
   */
  closeWhen(name: string, isOutdated: () => boolean): void {
    const { byName } = this;
    const notice = byName.peek()[name];
    const close = (): void => this.show(name, undefined);
    effect(function () {
      if (byName.value[name] !== notice) this.dispose();
      else if (isOutdated()) close();
    });
  }
}

/** Draws a card's notices, except for `runtime`, which appears below the Run button. */
export function NoticeList({ notices }: { readonly notices: Notices }): VNode {
  return (
    <div class="notices" data-part="notices" aria-live="polite" aria-atomic="true">
      {Object.keys(notices.byName.value).map(
        (name) => name !== 'runtime' && <NoticeView key={name} notices={notices} name={name} />,
      )}
    </div>
  );
}

export function NoticeView({
  notices,
  name,
}: {
  readonly notices: Notices;
  readonly name: string;
}): VNode | null {
  const notice = notices.byName.value[name];
  if (!notice) return null;
  const actions: Notice['actions'] = [...(notice.actions ?? []), { label: 'Close', press() {} }];
  return (
    <div class={`notice ${notice.tone}`} data-notice={name}>
      <p>
        <SafeAdvice of={notice.message} />
      </p>
      {actions.map((action) => (
        <button
          key={action.label}
          type="button"
          class={action.class}
          onClick={() => {
            if (!action.stays) notices.show(name, undefined);
            action.press();
          }}
        >
          {action.label}
        </button>
      ))}
    </div>
  );
}
