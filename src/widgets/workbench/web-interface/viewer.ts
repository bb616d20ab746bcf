/** Who looks at the web interface, and from where. */

import type { ShellWorld } from '../../../shell/types.ts';
import { isPveAtLeast } from '../../../simulator/os/version-order.ts';
import { breakDown, logStamp, timezoneOf } from '../../../simulator/os/wall-clock.ts';
import type { ClusterViewTexts } from './texts.ts';

/** The World, the host whose web interface is open, and the reader's words. */
export interface Viewer {
  readonly world: ShellWorld;
  readonly host: string;
  readonly text: ClusterViewTexts;
}

/** Does the host that is looked at run this release, or a newer one? */
export function isAtLeast({ world, host }: Viewer, release: string): boolean {
  return isPveAtLeast(world.os[host], release);
}

/** `Nov 22 10:31:00` on the clock of the host that is looked at, of seconds since 1970. */
export function momentText({ world, host }: Viewer, seconds: number): string {
  return logStamp(breakDown(seconds * 1000, timezoneOf(world, host)));
}
