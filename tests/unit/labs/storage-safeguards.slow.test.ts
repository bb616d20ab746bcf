/** Shows that the storage guides need each of their precautions, and that these hold in cases beyond the matrix. */
import { describe, expect, it } from 'vitest';
import type { Guide } from '#course/how-to/guide.ts';
import { allInstructions, type Instruction } from '#course/how-to/outline.ts';
import type { Answers } from '#course/how-to/questions.ts';
import { isReadOnly } from '#course/how-to/read-only.ts';
import type { Observer } from '#course/how-to/reader.ts';
import type { Variant } from '#course/how-to/schema.ts';
import { parseScript, play } from '#course/how-to/stage.ts';
import { guideState } from '#course/how-to/state.ts';
import { loadGuide } from '#site/how-to/files.ts';
import { playVariant } from '#tools/exercise/matrix.ts';

/** The page without these steps, or the branches that have this sign in their condition. */
function without(guide: Guide, ...names: readonly string[]): Guide {
  const prune = (block: readonly Instruction[]): readonly Instruction[] =>
    block.flatMap((one): Instruction[] => {
      const own = one.kind === 'play' ? [one.step] : 'condition' in one ? one.condition.split(' ') : [];
      if (own.some((name) => names.includes(name))) return [];
      return ['body' in one ? { ...one, body: prune(one.body) } : one];
    });
  return { ...guide, instructions: prune(guide.instructions) };
}

/** Plays a variant of the matrix with some of its fields changed. */
function run(guide: Guide, id: string, changes: Partial<Variant> = {}, observer: Observer = {}) {
  const variant = { ...guide.variants?.find((one) => one.id === id), ...changes, id };
  return playVariant({ ...guide, variants: [variant] }, id, observer);
}

const problemsOf = (...args: Parameters<typeof run>): string => run(...args).problems.join('\n');

describe.each(['replace-data-disk', 'replace-boot-disk'])('%s without hot-swap bays', (id) => {
  const guide = loadGuide(id);
  const MIGRATION = ['move-vm', 'move-container'];
  const ONE_VM = { start: {}, unavoidable: [], goals: [{ id: 'protected', 'ha-started': 100 }] };

  it('loses data if the node is simply shut down', () => {
    const page = without(guide, 'ignore', ...MIGRATION, 'no-spare-vote', 'hand-back');
    expect(problemsOf(page, 'no-hot-swap', { ...ONE_VM, cluster: 'pair-qdevice' })).toMatch(
      /Harm 'data-loss'/,
    );
  });

  it('has the other node fenced if HA runs on without a third vote', () => {
    expect(problemsOf(without(guide, 'no-spare-vote'), 'no-hot-swap')).toMatch(/Harm 'fenced'/);
  });

  it('keeps the data of a guest that cannot migrate', () => {
    const changes = { ...ONE_VM, cluster: 'pair-qdevice', unavoidable: ['outage'] };
    expect(problemsOf(without(guide, ...MIGRATION), 'no-hot-swap', changes)).toBe('');
  });

  it.each(['pair-qdevice', 'trio-one-replica', 'release-8-4'])('keeps the VM running on %s', (cluster) => {
    expect(problemsOf(guide, 'no-hot-swap', { ...ONE_VM, cluster })).toBe('');
  });

  it('is safe while the QDevice is down', () => {
    const setup = '@ fault power-off zeuge\n@ advance 1m';
    expect(problemsOf(guide, 'no-hot-swap', { ...ONE_VM, cluster: 'pair-qdevice', setup })).toBe('');
  });

  it('leaves a stopped HA guest on its node, and stopped', () => {
    const setup = 'PMX1# ha-manager set vm:100 --state stopped\n@ advance 1m';
    const goals = [
      { id: 'stopped', 'ha-resource': { guest: 'vm:100', state: 'stopped' } },
      { id: 'stayed', 'file-exists': { host: 'PMX1', path: '/etc/pve/nodes/PMX1/qemu-server/100.conf' } },
    ];
    expect(problemsOf(guide, 'no-hot-swap', { ...ONE_VM, cluster: 'pair-qdevice', setup, goals })).toBe('');
  });
});

describe.each(['replace-data-disk', 'replace-boot-disk'])('%s', (id) => {
  const guide = loadGuide(id);

  function transcriptOf(variant: string) {
    const lines: { text: string; output: string }[] = [];
    const onCommand: Observer['onCommand'] =
      (_, { text }) =>
      (output) =>
        lines.push({ text, output });
    expect(run(guide, variant, {}, { onCommand })).toMatchObject({ stoppedBy: undefined, problems: [] });
    return lines;
  }

  it('lists the healthy disk’s serial number, and not the dead one’s, right before the swap', () => {
    const lines = transcriptOf('vanished');
    const list = lines[lines.findIndex(({ text }) => text.startsWith('zpool offline')) + 1];
    expect(list?.output).toContain('SSD960-101');
    expect(list?.output).not.toContain('SSD960-102');
  });

  it('only waits if a resilver is running', () => {
    const lines = transcriptOf('resilver-running');
    expect(lines[0]?.output).toContain('resilver in progress');
    expect(lines.find(({ text }) => !isReadOnly(text))?.text).toMatch(/^zpool wait/);
  });

  it.each<Answers>([{ bay: 'free' }, { bay: 'none' }, { 'disk-fault': 'loose' }])(
    'shows how to switch the node off after the answer %o',
    (answers) => {
      const { parts } = guideState(guide, answers);
      const step = allInstructions(guide.instructions).find(
        (one) => one.kind === 'step' && one.key === 'step:switch-node-off',
      );
      const [fold] = step && 'body' in step ? step.body.filter((one) => one.kind === 'if') : [];
      expect(parts.get('step:switch-node-off')).toBe('open');
      expect(['open', 'settled']).toContain(parts.get(fold?.key ?? ''));
    },
  );
});

describe('move-to-new-pool', () => {
  const guide = loadGuide('move-to-new-pool');
  const FILES = 'files-beside-disks';
  const values = {
    disk1: 'ata-SSD960-101',
    disk2: 'ata-SSD960-102',
    dataset: 'tank/guests',
    child: 'guests',
  };
  const WAYS: readonly (readonly [string, Partial<Variant>])[] = [
    ['with spare bays', {}],
    ['without spare bays', { given: ['rebuild', 'own-dataset'], values }],
  ];

  describe.each(WAYS)('%s', (_, way) => {
    it('stops at files in the storage’s dataset', () => {
      expect(run(guide, FILES, way)).toMatchObject({
        stoppedBy: 'other-datasets | other-files',
        problems: [],
      });
    });

    it('destroys them if it lists only the pool’s own folder', () => {
      const steps = guide.guide.steps?.map((step) => ({
        ...step,
        solution: step.solution?.replace('ls -A /{pool} /{dataset}', 'ls -A /{pool}'),
      }));
      const page = { ...guide, guide: { ...guide.guide, steps, goals: [] } };
      expect(problemsOf(page, FILES, way)).toMatch(/Timed out.*notes\.txt/);
    });

    it('keeps the pool if a file arrives after the checks', () => {
      const typed: string[] = [];
      const onCommand: Observer['onCommand'] = (_action, { text }, stage) => {
        if (text.startsWith('vzdump'))
          play(stage, parseScript(stage, 'PMX1# echo late > /tank/guests/late.txt'));
        typed.push(text);
        return () => undefined;
      };
      const setup = guide.variants?.find(({ id }) => id === FILES)?.setup?.replace(/.*share.*\n/, '');
      run(guide, FILES, { ...way, setup }, { onCommand });
      expect(typed.findLast((text) => /^(ls -A|vzdump|zpool destroy)/.test(text))).toMatch(/^ls -A/);
      expect(typed.join('\n')).toMatch(/^vzdump/m);
    });
  });

  it.each([
    ['efi-8-4', 'old-machine', /qm disk move 100 efidisk0 vmdata2' exited/],
    ['cloud-init', 'unprotect', /qm set 100 --delete ide2' exited/],
    ['cloud-init', 'protect', /Timed out.*protection/],
  ])('fails on %s without %s', (variant, safeguard, damage) => {
    expect(problemsOf(without(guide, safeguard), variant)).toMatch(damage);
  });

  describe('before it rebuilds a pool', () => {
    const TEMPLATE = `PMX1# qm create 900 --scsi0 vmdata:1 && qm template 900 && pvesr create-local-job 900-0 PMX2`;
    const checks = guide.instructions.slice(
      0,
      guide.instructions.findIndex((one) => 'verdict' in one),
    );
    const page = { ...guide, instructions: checks, guide: { ...guide.guide, goals: [] } };
    const check = (setup: string) =>
      run(page, 'rebuild', { setup: `${setup}\n@ advance 3m`, goals: [], follow: [] });

    it('lets a template pass', () => {
      expect(check(TEMPLATE)).toMatchObject({ stoppedBy: undefined, problems: [] });
    });

    it('stops at a linked clone', () => {
      const clone = `PMX1# echo 'scsi1: vmdata:base-900-disk-0/vm-100-disk-1,replicate=0' >> /etc/pve/qemu-server/100.conf`;
      expect(check(`${TEMPLATE}\n${clone}`).stoppedBy).toBe('tied');
    });
  });
});

describe('repair-replication for a container that has outgrown its replica', () => {
  it.each([
    ['raise-limit', /Timed out/],
    ['release-limit', /grep -x 10G' exited/],
  ])('fails without the step %s', (step, damage) => {
    expect(problemsOf(without(loadGuide('repair-replication'), step), 'container-grown')).toMatch(damage);
  });
});
