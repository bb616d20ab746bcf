/** The shop's customers. Downtime is customers who are turned away. */
import { At, type Placement } from './At.tsx';
import { ToneSign } from './Label.tsx';
import { memoized } from './memoized.ts';

interface Props extends Placement {
  /** A customer who was turned away is red and has a cross. One in the background is pale. */
  readonly state?: 'shopping' | 'background' | 'turnedAway' | undefined;
}

const COLOURS = {
  shopping: 'var(--cable)',
  background: 'var(--line-strong)',
  turnedAway: 'var(--failed)',
} as const;

/** Head and shoulders, 24 by 28 units, centred on the point. */
export const Customer = memoized(({ state = 'shopping', ...place }: Props) => {
  return (
    <At {...place}>
      <g fill={COLOURS[state]} stroke="var(--sunken)" stroke-width={3} paint-order="stroke">
        <path d="M-12 14a12 13 0 0 1 24 0z" />
        <circle cy={-7} r={6.5} />
      </g>
      {state === 'turnedAway' && <ToneSign x={0} y={8.5} scale={0.65} tone="failed" colour="var(--sunken)" />}
    </At>
  );
});

/** A group of three, 64 by 32 units, centred on the point. */
export const Customers = memoized(
  ({ areTurnedAway, ...place }: Placement & { readonly areTurnedAway?: boolean | undefined }) => {
    return (
      <At {...place}>
        {[-20, 20].map((x) => (
          <Customer key={x} x={x} y={-2} state={areTurnedAway ? 'turnedAway' : 'background'} />
        ))}
        <Customer x={0} y={2} state={areTurnedAway ? 'turnedAway' : 'shopping'} />
      </At>
    );
  },
);
