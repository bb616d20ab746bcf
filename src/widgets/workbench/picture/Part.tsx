/**
 * The building blocks of the cluster and pool pictures: a status icon, a part that opens its fault menu, and a power
 * button.
 */
import { Power } from 'lucide-preact';
import type { ComponentChildren } from 'preact';
import type { PictureTexts } from './texts.ts';
import type { HostItem, Item } from './view.ts';

/**
 * The texts and fault controls that all parts of a picture share. `canFault` allows the user to inject and repair
 * faults; `openKey` is the key of the part whose menu is open.
 */
export interface Controls {
  readonly text: PictureTexts;
  readonly canFault: boolean;
  readonly openKey: string | undefined;
  toggleMenu(item: Item, anchor: HTMLElement): void;
  togglePower(host: HostItem): void;
}

/** A status icon whose shape and colour come from the nearest `data-tone` attribute. */
export function StatusIcon() {
  return <span class="sign" aria-hidden="true" />;
}

interface PartProps {
  readonly controls: Controls;
  readonly item: Item;
  readonly class: string;
  /** Extra text for the accessible name and the tooltip. */
  readonly details?: readonly string[];
  readonly isStatic?: boolean;
  readonly children: ComponentChildren;
}

export function Part({ controls, item, class: className, details = [], isStatic, children }: PartProps) {
  const label = `${item.name}: ${[item.status, ...details].join(', ')}`;
  const shared = {
    class: `pic-part ${className}`,
    'data-tone': item.tone,
    'data-part': item.key,
    title: label,
  };
  if (isStatic || !controls.canFault)
    return (
      <span {...shared} role="img" aria-label={label}>
        {children}
      </span>
    );
  return (
    <button
      {...shared}
      type="button"
      aria-label={label}
      aria-haspopup="menu"
      aria-expanded={controls.openKey === item.key}
      onClick={(event) => controls.toggleMenu(item, event.currentTarget)}
    >
      {children}
    </button>
  );
}

const POWER = <Power aria-hidden="true" />;

export function PowerButton({ controls, host }: { readonly controls: Controls; readonly host: HostItem }) {
  if (!controls.canFault) return null;
  const action = controls.text(host.isOn ? 'fail.power' : 'repair.power');
  const label = `${action}: ${host.label}`;
  return (
    <button
      type="button"
      class="draw-power pic-power"
      aria-label={label}
      title={label}
      onClick={() => controls.togglePower(host)}
    >
      {POWER}
      <span>{action}</span>
    </button>
  );
}
