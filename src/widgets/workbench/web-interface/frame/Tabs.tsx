/** Tabs whose selection is local rather than part of the simulated browser's state. */
import type { ComponentChildren } from 'preact';
import { useId } from 'preact/hooks';
import { moveFocus } from '../list-keys.ts';

interface Props {
  readonly label: string;
  readonly tabs: readonly string[];
  readonly open: number;
  readonly onOpen: (tab: number) => void;
  /** Shown at the end of the row of tabs. */
  readonly aside?: ComponentChildren;
  readonly children: ComponentChildren;
}

export function Tabs({ label, tabs, open, onOpen, aside, children }: Props) {
  const id = useId();
  return (
    <>
      <div class="pve-tab-row">
        <div
          role="tablist"
          aria-label={label}
          onKeyDown={(event) => moveFocus(event, 'button', 'horizontal')?.click()}
        >
          {tabs.map((tab, at) => (
            <button
              key={tab}
              type="button"
              role="tab"
              class={at === open ? 'pve-button is-primary' : 'pve-button'}
              tabIndex={at === open ? 0 : -1}
              aria-selected={at === open}
              aria-controls={id}
              onClick={() => onOpen(at)}
            >
              {tab}
            </button>
          ))}
        </div>
        {aside}
      </div>
      <div class="pve-tab-page" id={id} role="tabpanel" aria-label={tabs[open]}>
        {children}
      </div>
    </>
  );
}
