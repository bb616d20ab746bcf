/** An inline script on the practice page, which prepares for the round or puzzle that the address names. */
import { choosePreloads } from '../islands/preload-groups.ts';

/** A puzzle's key names its family of pictures before its encoded case, as in `M7-P1~data-loss-eyJ…`. */
const FAMILY = /~([a-z-]+)-ey/;

export default function prepareForLink(): void {
  document.documentElement.toggleAttribute('data-practice-link', location.hash.includes('practice'));
  choosePreloads(FAMILY.exec(location.hash)?.[1] ?? 'first-round');
}
