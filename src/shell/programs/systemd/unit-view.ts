/** A unit as systemd reports it, put together from the host's state and its history of events. */
import type { World } from '#simulator/cluster.ts';
import type { SimEvent } from '#simulator/kernel/types.ts';
import type { UnitState } from '#simulator/os/types.ts';
import { unitDefinition, unitName } from '#simulator/os/unit-table.ts';
import { type FileState, fileState } from './unit-files.ts';

export interface UnitView {
  /** The unit's full name, such as `corosync.service`. `unit` is the name without the suffix. */
  readonly id: string;
  readonly unit: string;
  readonly state: UnitState;
  readonly file: FileState;
  /** systemd's sub-state: `running`, `exited`, `dead`, `failed` or `start`. */
  readonly sub: string;
}

/** Adds the default suffix to a unit name: `corosync` → `corosync.service`. */
export function withSuffix(name: string): string {
  return /\.(service|socket|target|timer|mount|device|slice|scope|path|swap)$/.test(name)
    ? name
    : `${name}.service`;
}

function subState(state: UnitState): string {
  if (state.active === 'active') return unitDefinition(state.name)?.isOneShot ? 'exited' : 'running';
  if (state.active === 'failed') return 'failed';
  return state.active === 'inactive' ? 'dead' : 'start';
}

/** Finds a unit on this host by name. Returns undefined if there is none. */
export function findUnit(world: World, host: string, name: string): UnitView | undefined {
  const unit = unitName(name === 'sshd' || name === 'sshd.service' ? 'ssh' : name);
  const units = world.os[host]?.units ?? {};
  const state = Object.hasOwn(units, unit) ? units[unit] : undefined;
  if (!state) return undefined;
  return { id: `${unit}.service`, unit, state, file: fileState(world, host, unit), sub: subState(state) };
}

/** All units of a host, sorted by name. */
export function allUnits(world: World, host: string): readonly UnitView[] {
  return Object.keys(world.os[host]?.units ?? {})
    .flatMap((unit) => findUnit(world, host, unit) ?? [])
    .sort((a, b) => (a.id < b.id ? -1 : 1));
}

type UnitEvent = SimEvent<'os.unit-started' | 'os.unit-stopped' | 'os.unit-failed' | 'os.unit-skipped'>;

function isUnitEvent(event: SimEvent): event is UnitEvent {
  return /^os\.unit-(started|stopped|failed|skipped)$/.test(event.type);
}

/** A unit's most recent event since the host booted. */
export function lastUnitEvent(world: World, host: string, unit: string): UnitEvent | undefined {
  for (let at = world.events.length - 1; at >= 0; at--) {
    const event = world.events[at];
    if (event?.host !== host) continue;
    if (event.type === 'os.boot-started') return undefined;
    if (isUnitEvent(event) && event.data.unit === unit) return event;
  }
  return undefined;
}

/** A unit's most recent start event on this host. */
export function lastStart(world: World, host: string, unit: string): SimEvent | undefined {
  return world.events.findLast(
    (event) =>
      event.host === host &&
      event.type === 'os.unit-started' &&
      isUnitEvent(event) &&
      event.data.unit === unit,
  );
}
