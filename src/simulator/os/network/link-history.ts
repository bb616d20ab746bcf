/** Reconstructs from the events when a host's network cards gained and lost their link. */
import type { EventType, SimEvent } from '../../kernel/types.ts';
import '../events.ts';
import type { OsWorld } from '../types.ts';

export interface LinkChange {
  /** The sequence number of the event that caused the change. */
  readonly seq: number;
  readonly atMs: number;
  readonly nic: string;
  readonly hasCarrier: boolean;
}

function hasType<K extends EventType>(event: SimEvent, type: K): event is SimEvent<K> {
  return event.type === type;
}

/** The conditions on a host that determine whether its cards have a link. */
interface LinkConditions {
  isNetworkStarted: boolean;
  readonly unplugged: Set<string>;
  readonly disabled: Set<string>;
}

function mark(names: Set<string>, name: string, isMember: boolean): void {
  if (isMember) names.add(name);
  else names.delete(name);
}

/** Applies an event of the host; false if it cannot affect a link. */
function applyEvent(state: LinkConditions, event: SimEvent): boolean {
  if (hasType(event, 'hardware.cable'))
    mark(state.unplugged, event.data.nic, event.data.cable === 'unplugged');
  else if (hasType(event, 'hardware.nic')) mark(state.disabled, event.data.nic, !event.data.isUp);
  else if (
    hasType(event, 'os.booted') ||
    (hasType(event, 'os.unit-ready') && event.data.unit === 'networking')
  )
    state.isNetworkStarted = true;
  else return false;
  return true;
}

/**
 * Lists the link changes that the host's kernel detected, oldest first. There are none while the host is powered off.
 */
export function linkChanges({ events, hardware }: OsWorld, host: string): readonly LinkChange[] {
  const state: LinkConditions = { isNetworkStarted: false, unplugged: new Set(), disabled: new Set() };
  const switchesOff = new Set<string>();
  const linked = new Set<string>();
  const changes: LinkChange[] = [];
  for (const event of events) {
    if (hasType(event, 'hardware.switch')) mark(switchesOff, event.data.switch, event.data.power === 'off');
    else if (event.host !== host) continue;
    else if (hasType(event, 'hardware.power-off')) {
      state.isNetworkStarted = false;
      state.disabled.clear();
      linked.clear();
    } else if (!applyEvent(state, event)) continue;
    for (const { name, network } of hardware.hosts[host]?.nics ?? []) {
      const isCut = state.unplugged.has(name) || switchesOff.has(hardware.networks[network]?.switch ?? '');
      const hasCarrier = state.isNetworkStarted && !isCut && !state.disabled.has(name);
      if (hasCarrier === linked.has(name)) continue;
      mark(linked, name, hasCarrier);
      changes.push({ seq: event.seq, atMs: event.atMs, nic: name, hasCarrier });
    }
  }
  return changes;
}
