import { beforeAll, describe, expect, it } from 'vitest';
import { RUN_LIMITS } from '#course/run/limits.ts';
import { decodeRun, encodePlainRun, encodeRun, readRun } from '#course/run/saved-run.ts';
import { noticeText } from '#widgets/workbench/scene/notice-text.ts';
import { sceneTexts } from '#widgets/workbench/scene/texts.ts';

// Lower the limits, because packing megabytes takes seconds.
beforeAll(() => {
  const real = { ...RUN_LIMITS };
  Object.assign(RUN_LIMITS, { megabytes: 0.03, field: 3000, inputs: 200 });
  return () => Object.assign(RUN_LIMITS, real);
});

const runOf = (lines: readonly string[], endMs = 1e6) => ({
  scenario: 'pair',
  seed: 1,
  entries: lines.map((text, at) => ({
    atMs: at * 1000,
    input: { kind: 'shell.line', session: 'PMX1', text },
  })),
  endMs,
});
const letters = (count: number) => 'a'.repeat(count);

describe('a run over a limit', () => {
  it.each([
    ['limit-field', encodeRun, runOf([letters(3001)]), 'longer than 3\u202f000 characters'],
    ['limit-megabytes', encodeRun, runOf(Array(10).fill(letters(3000))), 'more than 0.03 MB'],
    ['limit-inputs', encodeRun, runOf(Array(1000).fill('')), 'more than 200 inputs'],
    ['limit-inputs', encodePlainRun, runOf(Array(201).fill('')), 'more than 200 inputs'],
    ['limit-days', encodeRun, runOf([], 90 * 86_400_000 + 1), 'more than 90 days'],
    ['limit-megabytes', encodePlainRun, runOf(Array(10).fill(letters(3000))), 'more than 0.03 MB'],
    ['limit-characters', () => `2-${letters(200_001)}`, runOf([]), 'longer than 200\u202f000 characters'],
  ])('is refused with %s', (problem, encode, run, sentence) => {
    const result = decodeRun(encode(run));
    expect(result).toMatchObject({ ok: false, problem });
    expect(noticeText(sceneTexts('en'), { code: 'damaged', ...result })).toContain(sentence);
  });

  it('opens at the limits', () => {
    const run = runOf([letters(3000), '\u001b"\\'.repeat(1000), ...Array(198).fill('')], 90 * 86_400_000);
    expect(decodeRun(encodeRun(run))).toEqual({ ok: true, run });
  });

  it('keeps the inputs before one that is too long', () => {
    const run = runOf(['ls', 'echo }],["', letters(5000), 'pwd']);
    expect(decodeRun(encodeRun(run))).toEqual({
      ok: true,
      isCut: true,
      run: { ...run, entries: run.entries.slice(0, 2), endMs: 2000 },
    });
  });

  it('is unpacked with pauses, and no further than the limit', () => {
    const huge =
      '2-uhbVYq46rcvumx-xXFtP1GNuhOz7woIVRNaqb_mZfXNcam1PtNSWcgId74kabiXswCATe_GpKNd9swE17PcvyZIskEE_GB0fAAAH2VO0H4lFAAAAAAIhkwABb_6D_w';
    expect([...readRun(huge)]).toHaveLength(3);
    expect(decodeRun(huge)).toMatchObject({ problem: 'limit-field' });
  });

  it('is not mistaken for a link that was cut off', () => {
    const link = encodeRun(runOf(['pvecm status', 'zpool list -v', 'qm list']));
    for (const end of [4, 12, -6])
      expect(decodeRun(link.slice(0, end))).toMatchObject({ problem: 'not-readable' });
  });
});
