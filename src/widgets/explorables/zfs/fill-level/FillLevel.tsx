/** Shows how a ZFS pool fills up metaslab by metaslab, and how much space deleting frees. */
import { useMemo, useState } from 'preact/hooks';
import {
  binaryText,
  Disclosure,
  type Lang,
  Legend,
  LinkedFrame,
  Status,
  useLang,
  useLinkedSettings,
  withErrorBoundary,
} from '../../../authoring.ts';
import { terminalLink, type ZfsSandboxStart } from '../../../workbench/scene/zfs-sandbox-link.ts';
import { Controls } from './Controls.tsx';
import './fill-level.css';
import { formatPercent } from '#availability/notation/percent.ts';
import {
  diskBytes,
  type FillSettings,
  type FillView,
  fillView,
  runOf,
} from '#course/models/fill-level/model.ts';
import type { FillRun } from '#course/models/fill-level/workload.ts';
import '../../../ui/drawings/meter.css';
import { formatNumber, upToDecimals } from '#availability/notation/format-number.ts';
import { Listings } from './Listings.tsx';
import { MetaslabMap } from './MetaslabMap.tsx';
import { OneMetaslab } from './OneMetaslab.tsx';
import { fillCodec } from './settings.ts';
import { fillTexts } from './texts.ts';

/** The ZFS sandbox setup for the widget's terminal link: the same single-disk pool, still empty. */
export const fillStart: ZfsSandboxStart = {
  bench: { version: '2.4', disks: [diskBytes] },
  lines: ['zpool create -o ashift=12 tank sda'],
};

const QUESTION_FILL_PERCENT = 90;

/**
 * Answers the prediction question: how many metaslabs use best-fit allocation in a pool that is 90 % full? Undefined
 * below that level. The slider may jump past it, so the answer is computed for exactly 90 %.
 */
export function bestFitOutcome(settings: FillSettings, run: FillRun): 'none' | 'some' | 'most' | undefined {
  if (settings.level < QUESTION_FILL_PERCENT) return undefined;
  const { bySize, metaslabs } = fillView(run, { ...settings, level: QUESTION_FILL_PERCENT, deleted: 0 });
  if (bySize === 0) return 'none';
  return bySize < metaslabs.length / 2 ? 'some' : 'most';
}

/** The live summary of the pool's capacity, fragmentation and available space. */
export function summaryText(lang: Lang, view: FillView): string {
  const text = fillTexts(lang);
  const { capacity, fragmentation, bySize, metaslabs, availableBytes, snapshotBytes } = view;
  const available = binaryText(availableBytes, lang);
  const state = text(view.isFull ? 'happenedFull' : 'happened', {
    capacity,
    fragmentation,
    bySize,
    available,
    all: metaslabs.length,
  });
  if (snapshotBytes === 0) return state;
  return `${state} ${text('happenedHeld', { held: binaryText(snapshotBytes, lang) })}`;
}

/** Shows the number of metaslabs that use best-fit allocation, or that the pool is full. */
function Headline({ view }: { readonly view: FillView }) {
  const lang = useLang();
  const text = fillTexts(lang);
  if (view.isFull)
    return (
      <p class="fl-headline">
        <Status tone="failed">{text('full')}</Status>
      </p>
    );
  const all = view.metaslabs.length;
  const share = formatPercent(view.bySize / all, lang, 0);
  return <p class="fl-headline">{text('bySize', { count: view.bySize, all, share })}</p>;
}

const marks = [80, 90] as const;

/** A bar of the pool's used space, with marks at 80 and 90 % and at the reserved slop space. */
function LevelBar({ view }: { readonly view: FillView }) {
  const lang = useLang();
  const text = fillTexts(lang);
  const end = formatNumber(view.endPercent, lang, upToDecimals(1));
  const share = (bytes: number) => `${(bytes * 100) / view.sizeBytes}%`;
  const size = binaryText(view.sizeBytes, lang);
  const lines = marks.map((mark) => ({ swatch: `fl-mark fl-mark-${mark}`, label: text(`mark.${mark}`) }));
  return (
    <>
      <div
        class="draw-track fl-bar"
        role="img"
        aria-label={text('bar', { capacity: view.capacity, size, end })}
      >
        <span class="fl-part fl-live" style={{ width: share(view.datasetBytes) }} />
        <span class="fl-part fl-held" style={{ width: share(view.snapshotBytes) }} />
        {marks.map((mark) => (
          <span key={mark} class={`fl-mark fl-mark-${mark}`} style={{ left: `${mark}%` }} />
        ))}
        <span class="fl-slop" style={{ left: `${view.endPercent}%` }} />
      </div>
      <Legend
        class="fl-marks"
        entries={[...lines, { swatch: 'fl-slop', label: text('mark.end', { end }) }]}
      />
    </>
  );
}

function FillLevel({ id = 'fill-level' }: { readonly id?: string }) {
  const lang = useLang();
  const text = fillTexts(lang);
  const codec = fillCodec(id);
  const linked = useLinkedSettings({ ...codec, opening: codec.initial });
  const { settings } = linked;
  const { files, seed, search } = settings;
  const run = useMemo(() => runOf({ files, seed, search }), [files, seed, search]);
  const view = useMemo(() => fillView(run, settings), [run, settings]);
  const [selectedMetaslab, choose] = useState<number>();
  const chosen = selectedMetaslab ?? view.active;
  return (
    <LinkedFrame
      linked={linked}
      text={text}
      guess={{
        options: { none: text('guess.none'), some: text('guess.some'), most: text('guess.most') },
        outcome: bestFitOutcome(settings, run),
      }}
      isCompact
      headline={<Headline view={view} />}
      stageClass="widget-stack widget-fills-slide fl"
      controls={<Controls linked={linked} />}
      details={
        <Disclosure title={text('one')}>
          <OneMetaslab id={id} view={view} chosen={chosen} choose={choose} />
        </Disclosure>
      }
      summary={summaryText(lang, view)}
      onReset={() => choose(undefined)}
      terminal={terminalLink(lang, fillStart)}
    >
      <LevelBar view={view} />
      <MetaslabMap view={view} chosen={chosen} />
      <Listings view={view} />
    </LinkedFrame>
  );
}

export default withErrorBoundary(FillLevel);
