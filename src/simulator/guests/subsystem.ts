/** Registers the timers, event listeners and inputs of the guests subsystem. */
import * as z from 'zod/mini';
import { inputName } from '../kernel/input-name.ts';
import type { Subsystem } from '../kernel/types.ts';
import '../hardware/events.ts';
import { hangGuestsWithoutSpace, retryWrite, updateHangingGuests } from './hanging.ts';
import { endGuest, endGuestsOnHostLoss, finishBoot, finishStart, guestWithPid } from './lifecycle.ts';
import type { GuestsState, GuestsWorld } from './types.ts';

/** The default boot time of a guest. A scenario can override it. */
const BOOT_MS = 40_000;

/** The subsystem's initial state, with no guest running. */
export function emptyGuestsState(bootMs = BOOT_MS): GuestsState {
  return { running: {}, answering: {}, lostData: {}, bootMs };
}

declare module '../kernel/types.ts' {
  interface InputMap {
    /** Kills a guest's process, like SIGKILL or a crash. Does nothing if it is not running on that host. */
    'guests.kill': { host: string; vmid: string };
  }
}

/** Creates the subsystem. All of its state is in the World. */
export function guestsSubsystem<W extends GuestsWorld>(): Subsystem<W> {
  return {
    name: 'guests',
    keepsTopology: [
      'guests.started',
      'guests.booted',
      'guests.ended',
      'guests.data-lost',
      'guests.write-retry',
    ],
    timers: {
      'guests.started': finishStart,
      'guests.booted': finishBoot,
      'guests.write-retry'(ctx, payload) {
        const guest = guestWithPid(ctx.world, payload);
        if (guest?.outOfSpace) retryWrite(ctx, payload.host, guest);
      },
      'guests.ended'(ctx, payload) {
        if (guestWithPid(ctx.world, payload)) endGuest(ctx, payload.host, payload.vmid, payload.reason);
      },
    },
    listeners: {
      'os.space-exhausted': hangGuestsWithoutSpace,
      'storage.io'(ctx, { host }) {
        if (host !== undefined) updateHangingGuests(ctx, host);
      },
      'hardware.power-off'(ctx, { host }) {
        if (host !== undefined) endGuestsOnHostLoss(ctx, host);
      },
    },
    inputs: {
      'guests.kill': {
        schema: z.lazy(() => z.object({ host: inputName, vmid: inputName })),
        apply: (ctx, { host, vmid }) => endGuest(ctx, host, vmid, 'stop'),
      },
    },
  };
}
