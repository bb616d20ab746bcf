import type { Viewer } from '../../../course/web-interface/action.ts';
import { breakDown, logStamp, timezoneOf } from '../../../simulator/os/wall-clock.ts';

export type { Viewer };

/** Formats seconds since 1970 in the viewed host's time zone: `Nov 22 10:31:00`. */
export function momentText({ world, host }: Viewer, seconds: number): string {
  return logStamp(breakDown(seconds * 1000, timezoneOf(world, host)));
}
