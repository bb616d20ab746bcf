/** Tells the user about settings of a service that have no effect in the simulator. */

import { isEventOfType } from '#simulator/story/event-steps.ts';
import type { Process } from './types.ts';

export function printIgnored(process: Process, settings: readonly string[]): void {
  for (const setting of settings) process.err(`${setting}: not simulated yet\n`);
}

/**
 * Runs `act`, which starts or reloads a service, and then prints the settings that the simulated service ignored on
 * this host.
 */
export function withIgnoredSettings<T>(process: Process, act: () => T): T {
  const { events } = process.ctx.world;
  const from = events.length;
  const result = act();
  for (const event of events.slice(from)) {
    if (isEventOfType(event, 'os.settings-ignored') && event.host === process.host)
      printIgnored(process, event.data.settings);
  }
  return result;
}
