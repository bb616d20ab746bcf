import { afterAll, describe, expect, it, vi } from 'vitest';
import { DUAL_NODE } from '#course/start/presets.ts';
import type { Start } from '#course/start/start.ts';
import { catalog } from '#shell/programs/catalog.ts';
import { programs } from '#shell/programs/index.ts';
import { ProgramTable } from '#shell/programs/program-table.ts';
import { familiesToPrefetch } from '#shell/programs/registry.ts';
import { type ClusterScene, openScene } from '#widgets/workbench/scene/page-scenes.ts';

/**
 * Each line needs a different program family, mostly after a side effect and with a name quoted so that prefetching
 * cannot detect it.
 */
const LINES = [
  'echo $RANDOM >> f; c""at f',
  's""sh PMX2 z""pool list',
  'echo once >> f; sleep 40; q""m list',
  '[[ ab =~ (a)b ]] && echo match',
  'cat f | g""rep -c once',
  `echo 'ls""blk' > s; chmod +x s; (sleep 3; ./s) &`,
  'pve""sh get /cluster/status',
  'm""an corosync-cfgtool | head -3',
  'help | wc -l',
  'echo again >> f; head -1 /proc/meminfo',
];

/** A scene as on a freshly loaded page. */
async function lazyPage(scenario: string | Start) {
  vi.resetModules();
  const fresh = await import('#widgets/workbench/scene/page-scenes.ts');
  const { registry } = await import('#shell/programs/registry.ts');
  const scene = fresh.openScene('lazy', { scenario, lang: 'en', programs: 'on-demand' });
  await scene.wake();
  return { scene, registry };
}

function typeLines(scene: ClusterScene): void {
  for (const text of LINES) {
    scene.apply({ kind: 'shell.line', session: 'PMX1', text });
    scene.advance(50_000);
  }
}

async function eagerRun(scenario: string | Start): Promise<ClusterScene> {
  const scene = openScene('eager', { scenario, lang: 'en' });
  await scene.wake();
  typeLines(scene);
  return scene;
}

afterAll(() => void vi.resetModules());

describe('programs on demand', () => {
  it('are all listed in the catalog, under their own family', async () => {
    for (const family of Object.values(catalog)) {
      expect(new ProgramTable().add(await family.load()).names).toEqual(new ProgramTable([family]).names);
    }
    expect(programs.map(({ name }) => name)).toEqual(new ProgramTable(Object.values(catalog)).names);
  });

  it('give the same World and journal as programs that were loaded first', async () => {
    const eager = await eagerRun('pair');
    const { scene } = await lazyPage('pair');
    const before = JSON.stringify(scene.world);
    typeLines(scene);
    expect(scene.pending.value).toHaveLength(LINES.length);
    expect(JSON.stringify(scene.world)).toBe(before);
    await vi.waitUntil(() => !scene.pending.value);
    expect(scene.world).toEqual(eager.world);
    expect(scene.save()).toBe(eager.save());
  });

  it('give the same World after a setup and the replay of a link', async () => {
    const start = { ...DUAL_NODE, setup: ['PMX1# t""ouch made'] };
    const eager = await eagerRun(start);
    const { scene, registry } = await lazyPage(start);
    expect(() => registry.get('ssh')).toThrow('Not loaded yet');
    await scene.open(eager.save() ?? '');
    expect(scene.notice.value).toBeUndefined();
    expect(scene.world).toEqual(eager.world);
  });

  it('complete a line after their download, and never run a line from before a reset', async () => {
    const { scene, registry } = await lazyPage('pair');
    const { terminalControllerOf } = await import('#widgets/workbench/terminal/terminal-controller.ts');
    const terminals = terminalControllerOf(scene, ['PMX1']);
    terminals.insert('PMX1', 'zpool scr');
    terminals.press('PMX1', { name: 'Tab', ctrl: false, alt: false });
    await expect.poll(() => terminals.line('PMX1').text).toBe('zpool scrub ');
    terminals.run('PMX1', 'ls');
    await scene.reset();
    terminals.run('PMX1', 'cat /etc/hostname');
    await registry.load(['ls']);
    await vi.waitUntil(() => !scene.pending.value);
    expect(scene.world?.shell.sessions.PMX1?.history).toEqual(['cat /etc/hostname']);
  });
});

describe('rules on demand', () => {
  const settle = (scene: ClusterScene) => vi.waitUntil(() => !scene.pending.value);

  async function play(scene: ClusterScene, lines: readonly string[]): Promise<ClusterScene> {
    await scene.wake();
    for (const text of lines) {
      scene.apply({ kind: 'shell.line', session: 'PMX1', text });
      scene.advance(120_000);
      await settle(scene);
    }
    return scene;
  }

  /** The rules that the latest `lazyPage` has loaded. */
  async function loadedRules(): Promise<readonly string[]> {
    const rules = {
      ceph: (await import('#simulator/ceph/on-demand.ts')).cephRules,
      migration: (await import('#simulator/migration/on-demand.ts')).migrationSteps,
      replication: (await import('#simulator/replication/on-demand.ts')).replicationSteps,
    };
    return Object.entries(rules).flatMap(([name, functions]) => {
      try {
        functions.get();
        return [name];
      } catch {
        return [];
      }
    });
  }

  const POOL = 'zpool create tank mirror nvme0n1 nvme1n1';
  const REPLICATED_VM = [
    `${POOL}; ssh PMX2 ${POOL}; pvesm add zfspool tank --pool tank`,
    'qm create 100 --scsi0 tank:1',
    `printf 'local: 100-0\\n\\ttarget PMX2\\n\\tschedule */1\\n' > /etc/pve/replication.cfg`,
  ];
  const RBD_STORAGE = `printf 'r''bd: far\\n\\tcontent images\\n' >> /etc/pve/storage.cfg`;

  it.each([
    ['an RBD storage without Ceph', 'pair', [RBD_STORAGE, 'pvesm status; qm create 1000 --scsi0 far:1'], []],
    ['a replication job', 'pair', REPLICATED_VM, ['replication']],
    ['a migration', 'pair', [...REPLICATED_VM, 'qm migrate 100 PMX2'], ['migration', 'replication']],
    ['a World with Ceph', 'trio-ceph', ['pvecm status'], ['ceph']],
    [
      'a new Ceph cluster',
      'trio',
      ['echo y | pveceph install', 'pveceph init --network 10.10.10.0/24'],
      ['ceph'],
    ],
  ])('load only as far as %s needs them, and give the same run', async (name, scenario, lines, rules) => {
    const eager = await play(openScene(name, { scenario, lang: 'en' }), lines);
    const scene = await play((await lazyPage(scenario)).scene, lines);
    expect(await loadedRules()).toEqual(rules);
    expect(scene.world).toEqual(eager.world);
    expect(scene.save()).toBe(eager.save());
  });

  it('of Ceph are prefetched only for a lab that names its programs', () => {
    expect(familiesToPrefetch(['qm']).flat()).not.toContain('pveceph');
    expect(familiesToPrefetch(['rbd', 'qm'])[0]).toContain('pveceph');
  });
});
