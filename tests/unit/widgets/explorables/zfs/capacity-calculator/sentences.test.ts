import * as fc from 'fast-check';
import { h } from 'preact';
import { describe, expect, it } from 'vitest';
import { readCommand } from '#course/models/capacity-calculator/command-line.ts';
import { capacityViewOf } from '#course/models/capacity-calculator/model.ts';
import { moveCommand } from '#course/models/capacity-calculator/move-command.ts';
import { type CapacityPreset, presetDesigns } from '#course/models/capacity-calculator/presets.ts';
import type { Lang } from '#i18n/language.ts';
import { capacityStepsOf } from '#widgets/explorables/zfs/capacity-calculator/capacity-steps.ts';
import { shareText } from '#widgets/explorables/zfs/capacity-calculator/labels.ts';
import { NextMoves } from '#widgets/explorables/zfs/capacity-calculator/NextMoves.tsx';
import {
  issueSentence,
  refusalText,
  replicationSentence,
} from '#widgets/explorables/zfs/capacity-calculator/refusal-text.ts';
import { sectorSentence } from '#widgets/explorables/zfs/capacity-calculator/SectorGrid.tsx';
import { summaryText } from '#widgets/explorables/zfs/capacity-calculator/summary.ts';
import { htmlIn } from '../../../../support/language.ts';
import { anyDesign } from './designs.ts';

const plain = (text: string) => text.replace(/[\u00a0\u202f]/g, ' ');
const six = presetDesigns['six-raidz2'];
const summaryIn = (lang: Lang, preset: CapacityPreset) => {
  const design = presetDesigns[preset];
  return plain(summaryText(lang, design, capacityViewOf(design)));
};

describe("the builder's texts", () => {
  it('describe valid, empty and invalid pools', () => {
    expect(summaryIn('de', 'six-mirrors')).toBe(
      '3 × Mirror mit 2 Disks: 11,8 TB nutzbar. Verkraftete Disk-Ausfälle: immer 1, mit Glück bis zu 3.',
    );
    expect(summaryIn('en', 'accident')).toMatch(/^1 single disk and RAIDZ1 of 3 disks: /);
    expect(summaryIn('en', 'empty')).toBe('Enter your disks or add a data vdev to see the capacity.');
    const narrow = { ...six, vdevs: [{ layout: { type: 'raidz', parity: 3 }, disks: [0, 1] } as const] };
    expect(summaryText('de', narrow, capacityViewOf(narrow))).toBe(
      'Dieser Pool ist ungültig: raidz3 braucht mindestens 4 Disks.',
    );
  });

  it.each([
    ['zpool create tank mirror sda', /mirror needs at least 2 disks/],
    ['zpool create tank mirror sda miror', /“miror” is neither a vdev type nor a disk/],
    ['zpool create tank draid2:4d:7c sda sdb sdc', /requires 7 disks, but 3 are listed/],
    ['zpool create -o ashift=8 tank sda', /ashift=8 is invalid; use 9 to 16/],
    ['zpool create raidz sda sdb', /“raidz” is reserved/],
    ['zfs create tank', /understands “zpool create …” only/],
    ['', /A command is missing, for example “zpool create/],
  ])('%s: %s', (line, sentence) => {
    const read = readCommand(line, six);
    expect(read.ok ? '' : issueSentence('en', read.issue)).toMatch(sentence);
  });

  it('show 0 % or 100 % only if the probability is exactly that', () => {
    expect([0, 1e-9, 0.4, 0.99999, 1].map((share) => plain(shareText('en', share)))).toEqual([
      '0 %',
      '< 0.1 %',
      '40 %',
      '> 99.9 %',
      '100 %',
    ]);
  });

  it('have no unfilled placeholder for any design, in both languages', async () => {
    await fc.assert(
      fc.property(anyDesign, fc.constantFrom<Lang>('de', 'en'), (design, lang) => {
        const shown = capacityViewOf(design);
        const { impossible, overridable } = shown.problems;
        const sentences = [
          summaryText(lang, design, shown),
          ...impossible.map(({ refusal }) => refusalText(lang, refusal)),
          ...overridable.map((refusal) => replicationSentence(lang, refusal)),
        ];
        if (shown.kind === 'result') {
          sentences.push(
            ...capacityStepsOf(lang, design, shown.capacity).map(({ label, how }) => `${label} ${how}`),
            ...shown.capacity.blocks.map((block) => sectorSentence(lang, block)),
            ...shown.moves.flatMap((move) => [
              moveCommand(design, move, 'NEW'),
              move.refusal ? refusalText(lang, move.refusal) : '',
            ]),
          );
        }
        expect(sentences.filter((sentence) => /\{\w+\}|undefined|NaN/.test(sentence))).toEqual([]);
      }),
    );
  });
});

describe('the next step as a command', () => {
  const commands = (preset: CapacityPreset) => {
    const design = presetDesigns[preset];
    const shown = capacityViewOf(design);
    return shown.kind === 'result' ? shown.moves.map((move) => moveCommand(design, move, 'NEW')) : [];
  };

  it('names the pool’s own disks and those that are free', () => {
    expect(commands('six-mirrors')).toEqual([
      'zpool attach tank sda sdg',
      'zpool detach tank sdb',
      'zpool add tank mirror sdg sdh',
      'zpool replace tank sda sdg',
      'zpool remove tank mirror-0',
    ]);
    expect(commands('accident')).toContain(
      'zpool set feature@raidz_expansion=enabled tank && zpool attach tank raidz1-1 NEW',
    );
    expect(commands('accident')).toContain('zpool remove tank sdd');
  });

  it('warns about adding another single disk', () => {
    const design = presetDesigns.accident;
    const shown = capacityViewOf(design);
    const moves = shown.kind === 'result' ? shown.moves : [];
    expect(htmlIn('en', h(NextMoves, { design, moves }))).toMatch(
      /zpool add tank NEW<\/code><\/span> <span>Adds another single disk\. If it fails, the whole pool is lost\./,
    );
  });
});
