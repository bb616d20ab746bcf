/** The second sign beside the colour of a host: filled dot, bar, triangle, hollow dot. */
import type { HostState } from '../../../course/models/faults/membership.ts';

/** Drawn around the point (7, -5) of the drawing it stands in. */
export function StateSign({ state }: { readonly state: HostState }) {
  if (state === 'quorate') return <circle cx="7" cy="-5" r="6" />;
  if (state === 'blocked') return <rect x="1" y="-8" width="13" height="6" />;
  if (state === 'starting') return <path d="M7 -12 L14 1 H0 Z" />;
  return <circle cx="7" cy="-5" r="5" class="rack-hollow" />;
}
