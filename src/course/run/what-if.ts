/** Builds what-if variants of a run, each with one circumstance of a fault changed. */
import type { Input } from '#simulator/kernel/types.ts';
import { toStart } from '../start/start.ts';
import type { SavedRun } from './saved-run.ts';

/**
 * A change to a run. `no-device`: the QDevice's host had failed before. `with-device`: the cluster had a QDevice.
 * `shut-down`: the node was shut down instead of losing power. `later`: everything from the fault on came five
 * minutes later.
 */
export type WhatIfChange =
  | { readonly kind: 'no-device'; readonly host: string }
  | { readonly kind: 'with-device'; readonly scenario: string }
  | { readonly kind: 'shut-down'; readonly host: string }
  | { readonly kind: 'later' };

/** By how much `later` moves the fault, in milliseconds. */
export const LATER_MS = 300_000;
/** How long before the fault the QDevice's host fails: long enough for every node to know. */
const BEFORE_MS = 60_000;

function isPowerCut(input: Input, host: string): boolean {
  return input.kind === 'hardware.fault' && input.fault.kind === 'power-off' && input.fault.host === host;
}

function withInput({ entries, ...rest }: SavedRun, atMs: number, input: Input): SavedRun {
  const isBefore = (entry: SavedRun['entries'][number]) => entry.atMs < atMs;
  const added = { atMs, input };
  return { ...rest, entries: [...entries.filter(isBefore), added, ...entries.filter((e) => !isBefore(e))] };
}

/** Returns a copy of the run with the change applied to the fault at virtual time `faultMs`. */
export function changeRun(run: SavedRun, faultMs: number, change: WhatIfChange): SavedRun {
  switch (change.kind) {
    case 'no-device': {
      const fault = { kind: 'power-off', host: change.host } as const;
      return withInput(run, Math.max(run.startMs ?? 0, faultMs - BEFORE_MS), {
        kind: 'hardware.fault',
        fault,
      });
    }
    case 'with-device':
      return { ...run, scenario: { ...toStart(run.scenario), cluster: change.scenario } };
    case 'shut-down': {
      const input: Input = { kind: 'shell.line', session: change.host, text: 'poweroff' };
      const entries = run.entries.map((entry) =>
        entry.atMs === faultMs && isPowerCut(entry.input, change.host) ? { ...entry, input } : entry,
      );
      return { ...run, entries };
    }
    case 'later':
      return {
        ...run,
        entries: run.entries.map((entry) =>
          entry.atMs < faultMs ? entry : { ...entry, atMs: entry.atMs + LATER_MS },
        ),
        endMs: run.endMs + LATER_MS,
      };
  }
}

/** Whether the journal has a power-off fault for the host at `atMs`. */
export function hasPowerCut({ entries }: SavedRun, atMs: number, host: string): boolean {
  return entries.some((entry) => entry.atMs === atMs && isPowerCut(entry.input, host));
}
