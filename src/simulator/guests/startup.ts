/** Parses `startup: order=1,up=30,down=60`: a guest's start order, startup delay and shutdown timeout. */

import { readProperties } from '../settings/property-string.ts';
import type { GuestConfig } from './config-text.ts';

export interface Startup {
  /** The position in the start sequence. A guest without one starts last and shuts down first. */
  readonly order: number;
  /** The delay before the next guest starts, in seconds. */
  readonly upS?: number;
  /** The shutdown timeout, in seconds. */
  readonly downS?: number;
}

export function startupOf({ startup }: GuestConfig): Startup {
  const { order, up, down } = readProperties(startup, { defaultKey: 'order' });
  const number = (text = '') => (/^\d+$/.test(text) ? Number(text) : undefined);
  return { order: number(order) ?? Number.MAX_SAFE_INTEGER, upS: number(up), downS: number(down) };
}
