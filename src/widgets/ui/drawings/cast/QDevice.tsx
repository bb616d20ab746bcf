import { At, type Placement } from './At.tsx';
import { ToneSign } from './Label.tsx';
import { memoized } from './memoized.ts';

/** A diamond that reaches 20 units from the point. */
export const QDevice = memoized(
  ({ isOff, ...place }: Placement & { readonly isOff?: boolean | undefined }) => {
    const face = isOff ? 'var(--metal-off)' : 'var(--metal)';
    const colour = isOff ? 'var(--on-metal)' : 'var(--light)';
    return (
      <At {...place}>
        <rect x={-15.5} y={-15.5} width={31} height={31} rx={6} fill={face} transform="rotate(45)" />
        <ToneSign x={0} y={0} scale={1.15} tone={isOff ? 'unknown' : 'healthy'} colour={colour} />
      </At>
    );
  },
);
