import type { Viewer } from '#course/web-interface/action.ts';
import { logStamp, timezoneOf, toWallTime } from '#simulator/os/wall-clock.ts';

export type { Viewer };

/** Formats seconds since 1970 in the viewed host's time zone: `Nov 22 10:31:00`. */
export function timestampText({ world, host }: Viewer, seconds: number): string {
  return logStamp(toWallTime(seconds * 1000, timezoneOf(world, host)));
}
