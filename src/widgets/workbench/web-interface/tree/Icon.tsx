/** Small pictures of what stands in the tree, drawn like those of Proxmox VE: rack, building, screen, cube, disks. */
import type { ItemKind } from './item.ts';

const SHAPES: Readonly<Record<ItemKind, string>> = {
  datacenter: 'M2 2.5h12v4H2zM2 9.5h12v4H2zM4.5 4.5h.01M4.5 11.5h.01M8 4.5h4M8 11.5h4',
  node: 'M3.5 14.5v-13h9v13zM6 4.5h1M9 4.5h1M6 7.5h1M9 7.5h1M6.75 14.5v-4h2.5v4',
  qemu: 'M1.5 2.5h13v8.5h-13zM8 11v2.5M5 13.5h6',
  lxc: 'M8 1.5l6 3.25v6.5l-6 3.25-6-3.25v-6.5zM2 4.75l6 3.25 6-3.25M8 8v6.5',
  template: 'M3.5 1.5h6l3 3v10h-9zM9.5 1.5v3h3',
  storage: 'M2.5 4c0-3.2 11-3.2 11 0s-11 3.2-11 0v8c0 3.2 11 3.2 11 0V4M2.5 8c0 3.2 11 3.2 11 0',
  pool: 'M1.5 3h5l6 6-4.5 4.5-6.5-6.5zM4 5.5h.01M9.5 3l5 5.2-3.6 3.8',
  tag: 'M2 2.5h6l6 6-5.5 5.5-6.5-6.5zM5 5.5h.01',
};

export function Icon({ kind }: { readonly kind: ItemKind }) {
  return (
    <svg class="cv-icon" viewBox="0 0 16 16" aria-hidden="true">
      <path d={SHAPES[kind]} />
    </svg>
  );
}

/** How full a storage is, as a bar that rises. */
export function FillBar({ used }: { readonly used: number }) {
  const height = 14 * Math.min(1, used);
  return (
    <svg class="cv-fill" viewBox="0 0 5 16" aria-hidden="true">
      <rect class="cv-fill-all" x="0.5" y="0.5" width="4" height="15" />
      <rect class="cv-fill-used" x="1" y={15 - height} width="3" height={height} />
    </svg>
  );
}
