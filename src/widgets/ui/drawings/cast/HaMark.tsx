import { At, type Placement } from './At.tsx';
import { Label } from './Label.tsx';

/** The shield of a guest that HA manages, 30 by 34 units, centred on the point. */
export function HaMark(place: Placement) {
  return (
    <At {...place}>
      <path
        d="M0-17q7 4 15 4V0q0 12-15 17Q-15 12-15 0v-13q8 0 15-4z"
        fill="var(--metal)"
        stroke="var(--on-metal)"
        stroke-width={1.5}
      />
      <Label x={0} y={4} colour="on-metal" isBold>
        HA
      </Label>
    </At>
  );
}
