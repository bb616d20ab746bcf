/** What the demo's power cut cost the VM that the bet is about. */
import type { ShellWorld } from '../../../shell/types.ts';
import { answeredSpans } from '../../../simulator/guests/client-reach.ts';
import { downtimes } from '../../../simulator/guests/heartbeat.ts';

const HOST = 'PMX1';
const VMID = '100';

export interface PowerCut {
  readonly downtimeMs: number;
  /** The span of writes that was missing when the VM came back. */
  readonly lostMs: number;
}

/** Measures the latest outage during which the host went off. Undefined until the VM is reachable again. */
export function measurePowerCut(world: Readonly<ShellWorld>): PowerCut | undefined {
  const cuts = world.events.filter(({ type, host }) => type === 'hardware.power-off' && host === HOST);
  const outage = downtimes(answeredSpans(world, VMID)).findLast(({ sinceMs, untilAtMs = Infinity }) =>
    cuts.some(({ atMs }) => atMs >= sinceMs && atMs < untilAtMs),
  );
  if (outage?.untilAtMs === undefined) return undefined;
  const { sinceMs, untilAtMs } = outage;
  const lost = world.guests.lostData[VMID]?.find(
    ({ foundAtMs }) => foundAtMs > sinceMs && foundAtMs <= untilAtMs,
  );
  return { downtimeMs: untilAtMs - sinceMs, lostMs: lost ? lost.untilMs - lost.fromMs : 0 };
}
