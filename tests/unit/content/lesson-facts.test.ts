/** Statements that several pages make must agree with the model and with the admin guide on each of them. */
import { globSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { capacityOf, effectiveBytes } from '#course/models/capacity-calculator/capacity.ts';
import { planDisks } from '#course/models/cluster-planner/disks.ts';
import { ARC_BASE_GB, installerArcGb, planMemory } from '#course/models/cluster-planner/memory.ts';
import { ASSUMPTIONS } from '#course/models/cluster-planner/needs.ts';
import { FULL_PERCENT } from '#my-cluster/limits.ts';
import { FILL_LIMIT_PERCENT } from '#my-cluster/risks/remedies/plan.ts';
import { workedValue } from '#site/figures/worked/worked-values.ts';
import { QUESTION_DESIGN } from '#widgets/explorables/zfs/capacity-calculator/CapacityCalculator.tsx';
import { openShell } from '../support/shell.ts';

const TEXTS = globSync(['content/docs/**/*.mdx', 'labs/*/{de,en}.yaml']).map((path) => ({
  path,
  text: readFileSync(path, 'utf8'),
}));

/** Expects every passage that matches `claim` to match `condition` too. */
function expectQualified(claim: RegExp, condition: RegExp): void {
  const passages = TEXTS.flatMap(({ path, text }) =>
    (text.match(claim) ?? []).map((passage) => ({ path, passage })),
  );
  expect(passages.length).toBeGreaterThan(1);
  expect(passages.filter(({ passage }) => !condition.test(passage))).toEqual([]);
}

it('a RAIDZ2 of six 4 TB disks loses space at 8 KiB, but not at the default of 16 KiB', () => {
  const terabytes = (kib: number) =>
    effectiveBytes(capacityOf({ ...QUESTION_DESIGN, recordBytes: kib * 1024 })) / 1e12;
  expect(terabytes(16)).toBeCloseTo(15.85, 1);
  expect(terabytes(8) / terabytes(16)).toBeCloseTo(0.5, 2);
  expect(workedValue('zfs-limits/six.small-tb').value).toBeCloseTo(terabytes(8), 1);
  expectQualified(/^.*RAIDZ2.*(?:full much sooner|viel früher voll).*/gm, /8\sKiB/);
});

it('live migration needs more than CPUs from one vendor', () => {
  const claim = /^.*CPUs.*(?:same vendor|selben Hersteller).*\n.*/gm;
  expectQualified(claim, /similar capabilities|ähnlichen Fähigkeiten/);
  expectQualified(claim, /older|newer|älter|neuere/);
});

it('a lesson that sets up a QDevice says that root must be able to log in', () => {
  const lessons = TEXTS.filter(
    ({ path, text }) => path.endsWith('.mdx') && text.includes('pvecm qdevice setup 1'),
  );
  expect(lessons.length).toBeGreaterThan(1);
  expect(lessons.filter(({ text }) => !text.includes('PermitRootLogin')).map(({ path }) => path)).toEqual([]);
});

it('a change that came with OpenZFS 2.2 is labelled Proxmox VE 8.1', () =>
  expectQualified(/<Stand since="[^"]*">\s+.*OpenZFS 2\.2\b/g, /since="PVE 8\.1"/));

const DUAL_NODE = `PMX1# zpool create tank mirror sda sdb
  PMX2# zpool create tank mirror sda sdb
  PMX1# pvesm add zfspool vmdata --pool tank --sparse 1
  PMX1# qm create 100 --scsi0 vmdata:4 --net0 virtio,bridge=vmbr0; qm start 100
  PMX1# pvesr create-local-job 100-0 PMX2; pvesr run --id 100-0`;

it('pvesr status lists only its own node, so advice on monitoring names both', () => {
  openShell('pair-qdevice').play(DUAL_NODE, 'PMX1# pvesr status\n=> 100-0\nPMX2# pvesr status\n!> 100-0');
  const claim = /^.*(?:monitor|überwach).*`pvesr status`.*/gim;
  expectQualified(claim, /both nodes|beiden? Nodes/);
});

it('HA ignores a failed LAN cable, so the architecture has a bond and five ports', () => {
  const managed = 'PMX1# ha-manager add vm:100\n@ advance 1m';
  const unplugged = '@ fault unplug PMX1 eno1\n@ advance 10m';
  openShell('pair-qdevice').play(
    DUAL_NODE,
    managed,
    unplugged,
    'PMX2# ha-manager status\n=> vm:100 (PMX1, started)',
  );
  expectQualified(/^.*(?:network ports per node|Netzwerkports je Node).*/gm, /bond.*(?:five|fünf)/i);
});

it('a snapshot is free, and a storage is added, only with thin provisioning', () => {
  expectQualified(/^.*snapshot.*(?:takes no space|belegt (?:er keinen Platz|nichts)).*/gim, /thin/i);
  expectQualified(/pvesm add zfspool \S+ --pool.*/g, /--sparse 1/);
});

it('a page that says which storage is needed to lose no data also names a SAN', () =>
  expectQualified(/^.*(?:RPO is zero|RPO bei null|cannot lose anything|gar nichts fehlen).*/gm, /SAN/));

it('lessons and the lab rescue data as the guide does', () => {
  const teaching = /(?:live-demo\/(?:failure|operation)|summary-and-exam|after-failover)\.mdx$|pull-plug/;
  const pages = TEXTS.filter(({ path }) => teaching.test(path));
  expect(pages).toHaveLength(10);
  for (const { path, text } of pages) {
    expect(text, path).toMatch(/ignor.*(?:rename|benenn)/is);
    expect(text, path).not.toMatch(/--failback 0|zfs send/);
  }
});

describe('typed advice on memory and fill agrees with the sizing model', () => {
  const prose = globSync([
    'content/docs/**/*.mdx',
    'content/{cards,course,glossary}.yaml',
    'content/quizzes/*.yaml',
    'content/i18n/*.json',
    'labs/*/{de,en}.yaml',
  ]).map((path) => ({ path, text: readFileSync(path, 'utf8').replace(/[\u00a0\u202f]/g, ' ') }));
  const needs = { ...ASSUMPTIONS, vms: 1, memoryGb: 1, dataTb: 1, rtoMinutes: 5, rpoMinutes: 15 };
  const poolOfOneTib = { ...planDisks('dual-node', needs), usableTb: 2 ** 40 / 1e12 };
  const arcPerTib = planMemory('dual-node', needs, poolOfOneTib).arcGb - ARC_BASE_GB;

  it.each([
    ['2 GiB plus 1 GiB', /(\d+) GiB plus \d+ GiB/g, ARC_BASE_GB],
    ['plus 1 GiB for each TiB', /plus (\d+) GiB (?:for each|je) TiB/g, arcPerTib],
    ['to 10 % of the RAM', /(\d+) % (?:of the|des) RAM/g, installerArcGb(100)],
    [
      'of the RAM, at most 16 GiB',
      /(?:RAM|memory)\b[^.\n]*(?:no more than|at most|up to|höchstens(?: aber)?) (\d+) GiB/g,
      installerArcGb(Infinity),
    ],
    ['8 GiB of RAM for each OSD', /(?<=je OSD )(\d+) GiB|(\d+) GiB of RAM for each OSD/g, ASSUMPTIONS.osdGb],
    [
      'warns when it is 85 % full',
      /(?:warns when it is|warning comes at|warnt ab|Warnung kommt schon bei) (\d+) %/g,
      ASSUMPTIONS.cephFillPercent,
    ],
    [
      'plan at 80 %',
      /(?:[Pp]lan(?: the expansion)? at|Planen Sie (?:bei|ab)|Faustregel: bei|pools below|Expand at) \**(\d+) %/g,
      ASSUMPTIONS.zfsFillPercent,
    ],
  ])('as in "%s"', (_, claim, expected) => {
    const typed = prose.flatMap(({ path, text }) =>
      [...text.matchAll(claim)].map(([, first, second]) => ({ path, value: Number(first ?? second) })),
    );
    expect(typed.length).toBeGreaterThan(1);
    expect(typed.filter(({ value }) => value !== expected)).toEqual([]);
  });

  it('and so do the limits of the report on a real cluster', () => {
    expect([FULL_PERCENT, FILL_LIMIT_PERCENT]).toEqual([
      ASSUMPTIONS.zfsFillPercent,
      ASSUMPTIONS.zfsFillPercent,
    ]);
  });
});
