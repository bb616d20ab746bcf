/** A guest or its replica as a building of the cast. */
import { useMemo } from 'preact/hooks';
import { GuestMark, ReplicaMark } from '../../ui/drawings/GuestMark.tsx';
import { StatusIcon } from './Part.tsx';
import type { GuestItem } from './view.ts';

export function Building({ guest }: { readonly guest: GuestItem }) {
  const { isReplica, isShop, tone, open } = guest;
  // The picture is redrawn several times a second, and a building seldom changes.
  return useMemo(
    () => (
      <span class="pic-building">
        {isReplica ? <ReplicaMark /> : <GuestMark isShop={isShop} tone={tone} open={open} />}
        {/* The shutter tells running from stopped. Any other state needs its sign. */}
        {tone !== 'healthy' && tone !== 'unknown' && (
          <span class="pic-building-sign">
            <StatusIcon />
          </span>
        )}
      </span>
    ),
    [isReplica, isShop, tone, open],
  );
}
