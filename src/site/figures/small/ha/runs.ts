/** Configures HA for the shop in the simulator, through the web interface's dialogs, and records each effect. */
import { simulationOf } from '../../../../course/start/simulation.ts';
import { DATACENTER } from '../../../../course/web-interface/menus.ts';
import { createShellEngine, GUEST, typeLine } from '../../../../course/worlds/start.ts';
import { FALLBACK_LANGUAGE } from '../../../../i18n/language.ts';
import { haStatusRows } from '../../../../shell/api/ha.ts';
import type { ShellWorld } from '../../../../shell/types.ts';
import { locateGuest } from '../../../../simulator/guests/config.ts';
import { isAnswering } from '../../../../simulator/guests/heartbeat.ts';
import type { Engine } from '../../../../simulator/kernel/engine.ts';
import { cloneWorld } from '../../../../simulator/kernel/simulation.ts';
import { type DialogSpec, fillDialog } from './dialogs.ts';

export const NODES = ['PMX1', 'PMX2'] as const;
const [HOME, OTHER] = NODES;
/** Long enough for a replication run, a failover or a migration to finish. */
const SETTLE_MS = 480_000;

export const RESOURCE_DIALOG: DialogSpec = {
  host: HOME,
  resource: DATACENTER,
  page: 'ha',
  table: 'resources',
  action: 'ha.add',
  values: { guest: GUEST },
  shown: ['guest', 'failback', 'state'],
};

export const RULE_DIALOG: DialogSpec = {
  host: HOME,
  resource: DATACENTER,
  page: 'ha-rules',
  table: 'nodeAffinityRules',
  action: 'node-affinity.add',
  values: { resources: `vm:${GUEST}`, nodes: `${HOME}:2,${OTHER}:1` },
  shown: ['resources', 'nodes'],
};

export const maintenanceCommand = (verb: 'enable' | 'disable') =>
  `ha-manager crm-command node-maintenance ${verb} ${HOME}`;

/** The cluster once it has settled after a step. */
export interface Effect {
  /** The node that the shop belongs to, and the one that it belonged to before the step. */
  readonly host: string;
  readonly formerHost: string;
  readonly isOnline: boolean;
  /** Whether the step made the shop boot, which a live migration does not. */
  readonly hasRestarted: boolean;
  readonly failed: readonly string[];
  readonly inMaintenance: readonly string[];
}

type Step = (engine: Engine<ShellWorld>) => void;

const power =
  (kind: 'power-off' | 'power-on'): Step =>
  (engine) =>
    engine.apply({ kind: 'hardware.fault', fault: { kind, host: HOME } });

const type =
  (line: string): Step =>
  (engine) =>
    typeLine(engine, HOME, line);

const submit =
  (spec: DialogSpec): Step =>
  (engine) =>
    type(fillDialog(engine.world, spec, FALLBACK_LANGUAGE).request.line)(engine);

const hostOf = (world: ShellWorld) => locateGuest(world, GUEST)?.node ?? HOME;

/** Plays the step on a copy of the World. */
function after(before: ShellWorld, step: Step): { readonly world: ShellWorld; readonly effect: Effect } {
  const engine = createShellEngine(cloneWorld(before, ['events', 'output']));
  const { world } = engine;
  step(engine);
  engine.runUntil(before.kernel.nowMs + SETTLE_MS);
  const statuses = haStatusRows(world, OTHER);
  const effect = {
    host: hostOf(world),
    formerHost: hostOf(before),
    isOnline: isAnswering(world.guests, GUEST),
    hasRestarted: world.events.some(
      ({ type, atMs }) => type === 'guests.started' && atMs > before.kernel.nowMs,
    ),
    failed: NODES.filter((node) => world.os[node]?.boot !== 'up'),
    inMaintenance: NODES.filter((node) =>
      statuses.some(({ id, status }) => id === `lrm:${node}` && status.includes('maintenance')),
    ),
  };
  return { world, effect };
}

function simulate() {
  const shop = { id: Number(GUEST), type: 'vm', name: 'shop', memoryMib: 2048, diskGib: 32 } as const;
  const { world } = simulationOf({
    cluster: 'pair-qdevice',
    workload: {
      pools: [{ name: 'tank', vdevs: 'mirror sda sdb', storage: 'vmdata' }],
      guests: [{ ...shop, storage: 'vmdata', replication: { schedule: '*/5' } }],
    },
  });
  const plain = after(world, () => undefined);
  const managed = after(plain.world, submit(RESOURCE_DIALOG));
  const ruled = after(managed.world, submit(RULE_DIALOG));
  const failed = after(ruled.world, power('power-off'));
  const enabled = after(ruled.world, type(maintenanceCommand('enable')));
  return {
    resource: {
      /** The World in which the dialog is opened. */
      world: plain.world,
      without: after(plain.world, power('power-off')).effect,
      with: after(managed.world, power('power-off')).effect,
    },
    rule: {
      world: managed.world,
      running: ruled.effect,
      failed: failed.effect,
      returned: after(failed.world, power('power-on')).effect,
    },
    maintenance: {
      before: ruled.effect,
      enable: enabled.effect,
      disable: after(enabled.world, type(maintenanceCommand('disable'))).effect,
    },
  };
}

export const HA_RUNS = simulate();
