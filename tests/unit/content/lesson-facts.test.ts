/** Statements that several pages make must agree with the model and with the admin guide on each of them. */
import { globSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { capacityOf, effectiveBytes } from '../../../src/course/models/pool-design/capacity.ts';
import { workedValue } from '../../../src/site/figures/worked/worked-values.ts';
import { QUESTION_DESIGN } from '../../../src/widgets/explorables/zfs/vdev-builder/guess.ts';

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
  expect(workedValue('zfs-limits/b8.share').value).toBeCloseTo(100 / 3, 1);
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
