import type { LucideIcon } from 'lucide-preact';
import { useMemo } from 'preact/hooks';

/** A decorative icon that is not rendered again with its row. */
export function Icon({ shape: Shape }: { readonly shape: LucideIcon | undefined }) {
  return useMemo(() => (Shape ? <Shape class="pve-icon" aria-hidden="true" /> : null), [Shape]);
}
