import { At, type Placement } from '../authoring.ts';

/** "=" or "≠" as a shape, 14 units wide and centred on the point. Some fonts set the stroke of "≠" beside it. */
export function EqualSign({ isEqual, ...place }: Placement & { readonly isEqual: boolean }) {
  return (
    <At {...place}>
      <path
        d={`M-6-3h12M-6 3h12${isEqual ? '' : 'M3-8L-3 8'}`}
        stroke={isEqual ? 'var(--ink)' : 'var(--failed)'}
        stroke-width={2}
      />
    </At>
  );
}
