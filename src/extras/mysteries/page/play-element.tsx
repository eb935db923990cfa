/** `<one-pod-mystery>`: the text of the mystery that the page's address names, and its terminal. */

import { type ComponentChildren, render } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { whileOpening } from '../../../browser/base/dom/opening.ts';
import { storeOf } from '../../../browser/state/run/store-of.ts';
import { Drawer } from '../../../browser/widgets/terminal/drawer.tsx';
import { TerminalView } from '../../../browser/widgets/terminal/terminal-view.tsx';
import { site } from '../../../explain/site.ts';
import { subscribeToLesson } from '../../../workshop/client/lesson.ts';
import { formatMysteryHash, parseMysteryHash, SEED_MAX } from './address.ts';
import type { Game } from './game.ts';
import { GameView } from './game-view.tsx';
import { MysteryPlayer } from './play.ts';
import type { StepLinks } from './solution.tsx';

export class PlayElement extends HTMLElement {
  connectedCallback(): void {
    const store = storeOf(this);
    const list = new URL(this.dataset['listUrl'] ?? '', location.href);
    const play = new MysteryPlayer(store, { ids: JSON.parse(this.dataset['ids'] ?? '[]'), list });
    render(<PlayView play={play} list={list} steps={JSON.parse(this.dataset['steps'] ?? '{}')} />, this);
    addEventListener('hashchange', () => {
      const address = play.address.value;
      // An in-page link, such as the skip link, has changed the hash. Restore the mystery's hash.
      if (address && document.getElementById(location.hash.slice(1)))
        history.replaceState(null, '', formatMysteryHash(address));
      else void whileOpening(play.open(parseMysteryHash(location.hash)));
    });
    subscribeToLesson(({ hiddenMysteries }) => play.setHidden(hiddenMysteries));
    void whileOpening(play.open(parseMysteryHash(location.hash)));
    // Warm up the sandbox. A failure is ignored here, and reported when the reader presses Start.
    store.runtimes.warm().catch(() => {});
  }
}

interface Props {
  readonly play: MysteryPlayer;
  readonly list: URL;
  readonly steps: StepLinks;
}

function PlayView({ play, list, steps }: Props): ComponentChildren {
  const [game, address, error] = [play.game.value, play.address.value, play.error.value];
  useLayoutEffect(() => {
    if (!game || !address) return;
    history.replaceState(null, '', formatMysteryHash(address));
    document.title = `${game.variant.title.replaceAll('`', '')} · Mysteries · ${site.name}`;
  }, [game]);
  return (
    <>
      <div class="case prose">
        <a class="label" href={list.href}>
          ← All mysteries
        </a>
        {game && address && (
          <GameView
            key={game}
            game={game}
            steps={steps}
            list={list}
            nextVariant={formatMysteryHash({ ...address, seed: (address.seed % SEED_MAX) + 1 })}
            takesFocus={play.visits > 1}
          />
        )}
        {error && (
          <>
            <h1>Can’t open this mystery</h1>
            <p class="trouble" role="alert">
              {error}
            </p>
          </>
        )}
      </div>
      <div class="bench">{game && <GameTerminal key={game} game={game} />}</div>
    </>
  );
}

function GameTerminal({ game }: { readonly game: Game }): ComponentChildren {
  const terminal = game.terminal.value;
  return (
    <Drawer place="pane" isOpen={game.isDrawerOpen}>
      {terminal ? (
        // Don't focus on a touch screen, where the keyboard would cover the symptom.
        <TerminalView
          key={terminal}
          terminal={terminal}
          takesFocus={!matchMedia('(pointer: coarse)').matches}
        />
      ) : (
        <p class="note">
          {game.state.value.cluster === 'starting'
            ? 'Starting…'
            : 'Press Start, and the symptom appears here.'}
        </p>
      )}
    </Drawer>
  );
}
