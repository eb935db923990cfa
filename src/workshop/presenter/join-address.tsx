/** Shows where participants join. If the laptop is on several networks, the instructor picks the address. */
import type { VNode } from 'preact';
import type { TeachingSession } from './teaching.tsx';

export function JoinAddress({ teaching }: { readonly teaching: TeachingSession }): VNode | null {
  const { show, connectedInstructor: instructor } = teaching;
  if (!instructor?.address.value) return null;
  const { address, addresses } = instructor;
  if (addresses.length === 1)
    return (
      <p>
        People join at <b>{address}</b>
      </p>
    );
  const pick = (menu: HTMLSelectElement): void => {
    show.setJoinAddress(menu.value);
    // Release the focus, or the next arrow key would pick another address instead of changing the slide.
    menu.blur();
  };
  return (
    <div class="join-address">
      <label>
        People join at{' '}
        <select value={address.value} onChange={({ currentTarget }) => pick(currentTarget)}>
          {addresses.map((each) => (
            <option key={each}>{each}</option>
          ))}
        </select>
      </label>
      <p class="note">If a phone can’t open this address, it may belong to a VPN. Pick another one.</p>
    </div>
  );
}
