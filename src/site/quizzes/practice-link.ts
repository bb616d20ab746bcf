/** An inline script on the practice page that preloads the code for the round or puzzle in the URL. */
import { choosePreloads } from '../islands/preload-groups.ts';

/** Extracts the question type from a puzzle's key, such as `data-loss` from `M7-P1~data-loss-eyJ…`. */
const FAMILY = /~([a-z-]+)-ey/;

export default function prepareForLink(): void {
  document.documentElement.toggleAttribute('data-practice-link', location.hash.includes('practice'));
  choosePreloads(FAMILY.exec(location.hash)?.[1] ?? 'first-round');
}
