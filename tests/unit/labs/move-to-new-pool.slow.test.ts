/** Abandons "Move to a new pool" after each command that changes something, and looks for the guest's writes. */
import { describe, expect, it, vi } from 'vitest';
import { lossesOf } from '#course/exercise/facts/since-start.ts';
import type { Guide } from '#course/how-to/guide.ts';
import { isReadOnly } from '#course/how-to/read-only.ts';
import { type Observer, Reader } from '#course/how-to/reader.ts';
import { beginJourney } from '#course/how-to/run-variant.ts';
import type { Variant } from '#course/how-to/schema.ts';
import { parseScript, play, type Stage } from '#course/how-to/stage.ts';
import { runFrom } from '#course/judge/baseline.ts';
import { locateGuest } from '#simulator/guests/config.ts';
import { isAnswering } from '#simulator/guests/heartbeat.ts';
import { loadGuide, runContext } from '#site/how-to/files.ts';

const ID = 'move-to-new-pool';
const PAGE = loadGuide(ID);

interface Case {
  readonly way: 'beside' | 'rebuild';
  readonly type: 'vm' | 'ct';
  readonly ha: boolean;
}

/** Guest 100, which appends numbered orders to a file, beside the simulator's own continuous writes. */
class Shop {
  readonly stage: Stage;
  /** The orders that the guest has confirmed. */
  readonly orders: string[];

  constructor(stage: Stage, orders: readonly string[] = []) {
    this.stage = stage;
    this.orders = [...orders];
  }

  get node(): string {
    return locateGuest(this.stage.simulation.world, '100')?.node ?? '';
  }

  get isUp(): boolean {
    return isAnswering(this.stage.simulation.world.guests, '100');
  }

  run(script: string): string {
    return play(this.stage, parseScript(this.stage, script))
      .map(({ text }) => text)
      .join('');
  }

  exec(command: string): string {
    const program = this.stage.values.type === 'ct' ? 'pct exec' : 'qm guest exec';
    return this.run(`? ${this.node}# ${program} 100 -- sh -c '${command}'`);
  }

  write(): void {
    const order = `order-${this.orders.length}.`;
    if (this.isUp && this.exec(`echo ${order} >> /root/orders && echo saved`).includes('saved'))
      this.orders.push(order);
  }

  start(): void {
    if (!this.isUp) this.run(`? ${this.node}# {qm} start 100\n@ advance 90s`);
  }

  /** Continues on a copy of the cluster. */
  fork(): Shop {
    const world = this.stage.simulation.snapshot();
    if (!world) throw new Error('A command is still running.');
    return new Shop({ ...this.stage, simulation: runFrom(world) }, this.orders);
  }

  damage(): string[] {
    if (!this.isUp) return ['the guest stays down'];
    const saved = this.exec('cat /root/orders');
    const isComplete =
      this.orders.every((order) => saved.includes(order)) &&
      lossesOf(this.stage.simulation.world, '100').length === 0;
    return isComplete ? [] : ['writes are lost'];
  }
}

/** Three replication runs, a clean reboot, and a migration, which Proxmox VE may refuse. */
function carryOn(shop: Shop): string[] {
  const other = shop.node === 'PMX1' ? 'PMX2' : 'PMX1';
  const events = [
    '@ advance 16m',
    `? ${shop.node}# reboot\n@ advance 5m`,
    `? ${shop.node}# {qm} migrate 100 ${other} {migration}\n@ advance 3m`,
  ];
  shop.start();
  for (const event of events) {
    shop.write();
    shop.run(event);
    shop.start();
  }
  return shop.damage();
}

/**
 * The guest's node loses its power as soon as ZFS has committed the last order. A failover then loses the writes since
 * the last replication, as it does without a move.
 */
function crash(shop: Shop): string[] {
  const { node } = shop;
  shop.run(`@ advance 6s\n@ fault power-off ${node}\n@ advance 4m\n@ fault power-on ${node}\n@ advance 2m`);
  shop.start();
  return shop.isUp && shop.node !== node ? [] : shop.damage();
}

function variantFor({ way, type, ha }: Case): Variant {
  const guest = { id: 100, type, name: 'shop', memoryMib: 512, storage: 'vmdata', diskGib: 4, ha };
  const written = PAGE.variants?.find(({ id }) => id === way);
  return {
    ...written,
    id: way,
    values: { ...written?.values, type },
    follow: written?.follow?.map((link) => ({ ...link, values: { ...link.values, type } })),
    start: {
      workload: {
        pools: [{ name: 'tank', vdevs: 'raidz1 sda sdb sdc', storage: 'vmdata' }],
        guests: [{ ...guest, replication: { schedule: '*/5' } }],
      },
    },
    setup: `${type === 'vm' ? 'PMX1# qm set 100 --agent 1 && qm reboot 100' : ''}\n@ advance 6m`,
  };
}

/** Follows the page, and calls `onStop` after each command that changes something. */
function follow(guide: Guide, one: Case, onStop: (command: string, shop: Shop) => void): void {
  let orders: readonly string[] = [];
  const onCommand: Observer['onCommand'] = (_, { text }, stage) => {
    if (isReadOnly(text)) return () => undefined;
    const shop = new Shop(stage, orders);
    shop.write();
    orders = shop.orders;
    return () => onStop(text, shop);
  };
  const variant = variantFor(one);
  const page = { ...guide, instructions: guide.instructions.filter(({ kind }) => kind !== 'verify') };
  const context = { ...runContext(), loadGuide: () => page, onCommand };
  expect(new Reader(beginJourney(page, variant, context), page, variant).read()).toBe('done');
}

function expectNoDamage(command: string, shop: Shop): void {
  const [damage] = [...carryOn(shop.fork()), ...crash(shop.fork())];
  if (damage) throw new Error(`After '${command}', ${damage}.`);
}

const CASES = (['beside', 'rebuild'] as const).flatMap((way) =>
  (['vm', 'ct'] as const).flatMap((type) => [true, false].map((ha) => ({ way, type, ha }))),
);

it.each(CASES)('loses no write wherever it is left: $way, $type, HA $ha', (one) => {
  const commands: string[] = [];
  follow(PAGE, one, (command, shop) => {
    expect(shop.orders.length).toBeGreaterThan(commands.length / 2);
    expectNoDamage(command, shop);
    commands.push(command);
  });
  expect(commands.filter((command) => command === 'zpool destroy tank')).toHaveLength(2);
});

/** The page with another command for one step. */
function withCommand(id: string, line: string): Guide {
  const change = <Step extends { readonly id: string }>(step: Step): Step =>
    step.id === id ? { ...step, solution: `{node}# ${line}` } : step;
  const lab = { ...PAGE.lab, steps: PAGE.lab.steps.map(change) };
  return { ...PAGE, lab, guide: { ...PAGE.guide, steps: PAGE.guide.steps?.map(change) } };
}

it('loses no write if the dialog also wipes the old disks', () => {
  const line = 'zpool destroy tank && wipefs --all /dev/sd[abc][19] /dev/sd[abc]';
  const onStop = vi.fn(expectNoDamage);
  follow(withCommand('destroy', line), { way: 'rebuild', type: 'vm', ha: true }, (typed, shop) => {
    if (typed === line) onStop(typed, shop);
  });
  expect(onStop).toHaveBeenCalledTimes(2);
});

describe('the test notices a page that', () => {
  const HAND_BACK = 'ha-manager set vm:100 --state started && sleep 30';
  const OLD_COPY = 'qm shutdown 100 && qm set 100 --scsi0 vmdata:vm-100-disk-0 && qm start 100 && sleep 60';

  it.each([
    [
      'leaves a guest with a new disk to HA',
      'beside',
      'move',
      `${HAND_BACK} && qm disk move 100 scsi0 vmdata2`,
      'stays down',
    ],
    [
      'leaves a guest without a replica to HA',
      'rebuild',
      'destroy',
      `${HAND_BACK} && zpool destroy tank`,
      'stays down',
    ],
    ['goes back to the old copy', 'beside', 'hand-back', OLD_COPY, 'writes are lost'],
  ] as const)('%s', (_, way, id, line, damage) => {
    const guide = withCommand(id, line);
    const onStop = (typed: string, shop: Shop) => typed === line && expectNoDamage(typed, shop);
    expect(() => follow(guide, { way, type: 'vm', ha: true }, onStop)).toThrow(damage);
  });
});
