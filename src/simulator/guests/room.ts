/** The rules of the guests. */
import * as z from 'zod/mini';
import { inputName } from '../kernel/input-name.ts';
import type { Room } from '../kernel/types.ts';
import '../hardware/events.ts';
import { reviewGuests } from './hanging.ts';
import { endGuest, finishBoot, finishStart, loseGuests, sameProcess } from './lifecycle.ts';
import type { GuestsState, GuestsWorld } from './types.ts';

/** How long a guest of the course boots unless a scenario says otherwise. */
const BOOT_MS = 40_000;

/** State of the room before any guest was started. */
export function emptyGuestsState(bootMs = BOOT_MS): GuestsState {
  return { running: {}, answering: {}, lostData: {}, bootMs };
}

declare module '../kernel/types.ts' {
  interface InputMap {
    /** The process of a guest dies: SIGKILL, or a crash. Nothing happens when it does not run there. */
    'guests.kill': { host: string; vmid: string };
  }
}

/** Makes the room; it keeps nothing outside the World. */
export function guestsRoom<W extends GuestsWorld>(): Room<W> {
  return {
    name: 'guests',
    steady: ['guests.started', 'guests.booted', 'guests.ended', 'guests.data-lost'],
    timers: {
      'guests.started': finishStart,
      'guests.booted': finishBoot,
      'guests.ended'(ctx, payload) {
        if (sameProcess(ctx.world, payload)) endGuest(ctx, payload.host, payload.vmid, payload.reason);
      },
    },
    listeners: {
      'storage.io'(ctx, { host }) {
        if (host !== undefined) reviewGuests(ctx, host);
      },
      'hardware.power-off'(ctx, { host }) {
        if (host !== undefined) loseGuests(ctx, host);
      },
    },
    inputs: {
      'guests.kill': {
        schema: z.object({ host: inputName, vmid: inputName }),
        apply: (ctx, { host, vmid }) => endGuest(ctx, host, vmid, 'stop'),
      },
    },
  };
}
