import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { isPoolHealthy } from '#course/exercise/facts/cluster.ts';
import { writeCommand } from '#course/models/capacity-calculator/command-line.ts';
import { presetDesigns } from '#course/models/capacity-calculator/presets.ts';
import { OPENZFS_VERSIONS } from '#simulator/zfs/features.ts';
import { fragmentTo, parseFragment, readPart } from '#widgets/ui/frame/fragment.ts';
import {
  decodeZfsSandboxStart,
  encodeZfsSandboxStart,
  startWithZfsSandbox,
  type ZfsSandboxStart,
} from '#widgets/workbench/scene/zfs-sandbox-link.ts';
import { openScene } from '../scene/open-scene.ts';

const disk = 4_000_787_030_016;
const bench = { version: '2.4', disks: Array.from({ length: 6 }, () => disk) } as const;
const create = 'zpool create -o ashift=12 tank raidz2 sda sdb sdc sdd sde sdf';

const starts: fc.Arbitrary<ZfsSandboxStart> = fc.record({
  bench: fc.record({
    version: fc.constantFrom(...OPENZFS_VERSIONS),
    disks: fc.array(fc.constantFrom(0, disk, 960_197_124_096), { maxLength: 100 }),
  }),
  lines: fc.array(fc.stringMatching(/^zpool (create|add) [\w:=-]{1,20}( [\w:=-]{1,20}){0,5}$/), {
    maxLength: 8,
  }),
});

describe('the link to a terminal with a ZFS sandbox', () => {
  it('round-trips through the URL', async () => {
    await fc.assert(
      fc.property(starts, (start) => {
        const hash = fragmentTo('terminal', encodeZfsSandboxStart(start));
        const part = readPart(parseFragment(hash), 'terminal');
        expect(part.kind === 'fields' && decodeZfsSandboxStart(part.fields)).toEqual({ ok: true, start });
      }),
    );
  });

  it.each(Object.keys(presetDesigns))('accepts the command of the builder’s example %s', (name) => {
    const line = writeCommand(presetDesigns[name]);
    const { ok } = decodeZfsSandboxStart(encodeZfsSandboxStart({ bench, lines: [line] }));
    expect(ok).toBe(true);
  });

  it.each<[Record<string, string>, string]>([
    [{ bench: '3.0~1*4000787030016' }, 'version'],
    [{}, 'version'],
    [{ bench: '2.4~1*ssd' }, 'disks'],
    [{ bench: '2.4', type: 'rm -rf /' }, 'lines'],
    [{ bench: '2.4', type: 'zpool destroy tank' }, 'lines'],
    [{ bench: '2.4', type: 'zpool create tank sda; reboot' }, 'lines'],
    [{ bench: '2.4', type: 'zpool create tank $(reboot)' }, 'lines'],
    [{ bench: '2.4', type: `zpool create tank ${'sda '.repeat(600)}` }, 'lines'],
    [{ bench: '2.4', type: Array.from({ length: 9 }, () => create).join('\n') }, 'lines'],
  ])('refuses %j because of its %s', (fields, problem) => {
    expect(decodeZfsSandboxStart(fields)).toEqual({ ok: false, problem });
  });

  it('decodes any fields without throwing', async () => {
    await fc.assert(
      fc.property(fc.string(), fc.string(), (text, type) => {
        const read = decodeZfsSandboxStart({ bench: text, type });
        if (!read.ok) expect(['version', 'disks', 'lines']).toContain(read.problem);
      }),
    );
  });
});

function labScene() {
  return openScene('test', { scenario: 'empty-pair', lang: 'en' });
}

const begin = startWithZfsSandbox({ cluster: 'empty-pair' }, 'PMX1', { bench, lines: [create] });

describe('a terminal that starts with a ZFS sandbox', () => {
  it("has the sandbox's disks and creates the pool by running the command", async () => {
    const scene = labScene();
    await scene.wake(() => scene.begin(begin));
    scene.advance(60_000);
    expect(scene.world?.hardware.hosts.PMX1?.disks.map(({ sizeBytes }) => sizeBytes)).toEqual(bench.disks);
    expect(Object.values(scene.world?.zfs.PMX1?.pools ?? {}).map(({ name }) => name)).toEqual(['tank']);
    expect(scene.canUndo.value).toBe(false);
    expect(scene.world?.output.map(({ text }) => text)).toContain(`${create}\n`);
    scene.apply({ kind: 'shell.line', session: 'PMX1', text: 'zpool destroy tank' });
    scene.advance(60_000);
    expect(isPoolHealthy(scene.world ?? expect.unreachable(), 'PMX1', 'tank')).toBe(false);
    scene.reset();
    scene.advance(60_000);
    expect(Object.values(scene.world?.zfs.PMX1?.pools ?? {})).toHaveLength(1);
  });

  it('can be saved and reopened, and falls back to the lab’s own disks after a rejected link', async () => {
    const scene = labScene();
    await scene.wake(() => scene.begin(begin));
    scene.advance(60_000);
    const copy = labScene();
    await copy.wake(() => copy.open(scene.save() ?? ''));
    expect(copy.notice.value).toBeUndefined();
    expect(copy.world?.zfs).toEqual(scene.world?.zfs);
    copy.refuse('bench-disks');
    expect(copy.notice.value).toEqual({ code: 'damaged', problem: 'bench-disks' });
    expect(copy.world?.hardware.hosts.PMX1?.disks).toHaveLength(8);
  });
});
