/** Parses `startup: order=1,up=30,down=60`: a guest's start order, startup delay and shutdown timeout. */
import type { GuestConfig } from './config-text.ts';

export interface Startup {
  /** The position in the start sequence. A guest without one starts last and shuts down first. */
  readonly order: number;
  /** The delay before the next guest starts, in seconds. */
  readonly upS?: number;
  /** The shutdown timeout, in seconds. */
  readonly downS?: number;
}

export function startupOf({ startup = '' }: GuestConfig): Startup {
  const value = (key: string) => {
    const text = new RegExp(`(?:^|,)${key}=(\\d+)`).exec(startup)?.[1];
    return text === undefined ? undefined : Number(text);
  };
  const order = value('order') ?? /^\d+/.exec(startup)?.[0];
  return { order: Number(order ?? Number.MAX_SAFE_INTEGER), upS: value('up'), downS: value('down') };
}
