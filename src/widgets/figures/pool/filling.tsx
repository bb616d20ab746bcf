/** The fuller a pool is, the smaller are its gaps, until a large write has to be split. */
import { allocateBlocks } from '#course/models/fill-level/metaslab-store.ts';
import { FillRun } from '#course/models/fill-level/workload.ts';
import { bestFit } from '#simulator/zfs/space/metaslab-search.ts';
import type { Ranges } from '#simulator/zfs/space/ranges.ts';
import {
  Badge,
  type Figure,
  type Frame,
  type FrameInput,
  Label,
  momentWith,
  rounded,
  SliderTrack,
  sliderValue,
  textsOfFigure,
  WIDTHS,
} from '../authoring.ts';
import { poolTexts } from './texts.ts';

const BLOCK_BYTES = 128 * 1024;
/** The pool is tiny, so that single gaps are wide enough to see. */
const POOL_BYTES = 16_384 * BLOCK_BYTES;
const WRITE_BYTES = POOL_BYTES / 32;
const LEVELS = [50, 60, 70, 80, 85, 90, 95] as const;
const STRIP = { x: 10, y: 92, height: 44 } as const;

const run = new FillRun(
  { metaslabs: 1, metaslabBytes: POOL_BYTES, usableBytes: POOL_BYTES, sizeBytes: POOL_BYTES },
  { kind: 'small', seed: 5, search: 'zfs' },
);

/** Returns the gaps at a fill level, and where the write goes: into one gap if any is large enough. */
function writeAt(level: number): { readonly gaps: Ranges; readonly pieces: Ranges } {
  const { store } = run.at(level);
  const gaps = store.metaslabs.flatMap(({ free }) => free);
  const gap = bestFit(gaps, WRITE_BYTES);
  if (gap) return { gaps, pieces: [{ from: gap.from, to: gap.from + WRITE_BYTES }] };
  return { gaps, pieces: allocateBlocks(store, WRITE_BYTES / BLOCK_BYTES, BLOCK_BYTES, 'zfs').extents };
}

function frame(input: FrameInput): Frame {
  const { lang, layout } = input;
  const text = poolTexts(lang);
  const level = sliderValue(input, 'level') ?? LEVELS[0];
  const { gaps, pieces } = writeAt(level);
  const isSplit = pieces.length > 1;
  const middle = WIDTHS[layout] / 2;
  const width = WIDTHS[layout] - 2 * STRIP.x;
  const writeWidth = (width * WRITE_BYTES) / POOL_BYTES;
  const xOf = (bytes: number): number => rounded(STRIP.x + (width * bytes) / POOL_BYTES);
  const areaOf = (ranges: Ranges): string =>
    ranges
      .map(({ from, to }) => `M${xOf(from)} ${STRIP.y}H${xOf(to)}v${STRIP.height}H${xOf(from)}z`)
      .join('');
  const ways = pieces.map(({ from, to }) => {
    const x = xOf((from + to) / 2);
    return `M${middle} 34C${middle} 70 ${x} 56 ${x} ${STRIP.y - 2}m-4-5l4 5l4-5`;
  });
  const slider = {
    action: 'level',
    x: middle - 136,
    y: 220,
    width: 272,
    values: LEVELS,
    value: level,
    name: text('fill.slider'),
    valueText: text('fill.level', { level }),
  };
  return {
    picture: (
      <>
        <path d={ways.join('')} fill="none" stroke="var(--data-sector)" stroke-width={1.6} />
        <rect x={middle - writeWidth / 2} y={2} width={writeWidth} height={32} fill="var(--data-sector)" />
        <Label x={middle + writeWidth / 2 + 8} y={15} anchor="start" colour="data-sector" isBold>
          {text('fill.write')}
        </Label>
        <rect {...STRIP} width={width} fill="var(--line-strong)" />
        <path d={areaOf(gaps)} fill="var(--panel)" />
        <path d={areaOf(pieces)} fill="var(--data-sector)" />
        <rect {...STRIP} width={width} fill="none" stroke="var(--line-strong)" />
        {(['used', 'free'] as const).map((kind, at) => (
          <g key={kind}>
            <rect
              x={STRIP.x + at * 80}
              y={149}
              width={14}
              height={14}
              fill={`var(--${kind === 'used' ? 'line-strong' : 'panel'})`}
              stroke="var(--line-strong)"
            />
            <Label x={STRIP.x + 20 + at * 80} y={161} anchor="start" colour="muted">
              {text(`fill.${kind}`)}
            </Label>
          </g>
        ))}
        <Badge x={STRIP.x + width - 54} y={156} tone={isSplit ? 'degraded' : 'healthy'}>
          {text.plural('fill.pieces', pieces.length)}
        </Badge>
        <SliderTrack {...slider} />
      </>
    ),
    result: text.plural('fill.result', pieces.length),
    detail: text(isSplit ? 'fill.split' : 'fill.fits', { level }),
    sliders: [slider],
  };
}

export const FILLING: Figure = {
  texts: textsOfFigure(poolTexts, 'fill'),
  heights: { wide: 244, narrow: 244 },
  frame,
  stills: [momentWith({ level: 50 }), momentWith({ level: 95 })],
  states: [50, 80, 95].map((level) => momentWith({ level })),
};
