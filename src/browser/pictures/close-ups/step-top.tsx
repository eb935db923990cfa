/** The top row of a step's close-up. It names the run that the picture shows, and has the way back. */
import type { ComponentChildren } from 'preact';
import type { Label } from './close-up-state.ts';
import { Menu, type MenuItem, Subjects, ToolButton } from './menu.tsx';
import type { Scene } from './scene.ts';

interface Props {
  /** Undefined for the run that the text describes. The row keeps its height, so nothing moves when a name appears. */
  readonly name?: Label | undefined;
  readonly scene: Scene;
  readonly items?: readonly MenuItem[];
  readonly pick?: ((subject: string) => void) | undefined;
  /** On the projector, the lines that a what-if has changed. */
  readonly changes?: string | undefined;
}

export const StepTop = ({ name, scene, items = [], pick, changes }: Props): ComponentChildren => (
  <>
    <div class="close-up-top">
      <div class="close-up-name" data-book={!name || undefined}>
        <p>{name?.words}</p>
        {name?.action && <ToolButton {...name.action} />}
      </div>
      <Menu items={items}>
        <Subjects scene={scene} pick={pick} />
      </Menu>
    </div>
    {changes && <pre class="close-up-code">{changes}</pre>}
  </>
);
