/**
 * A widget that demonstrates the write hole: the reader cuts the power during a write to RAID-5 and RAIDZ1, then
 * fails a disk.
 */

import { Plug, Unplug } from 'lucide-preact';
import type { ComponentChildren } from 'preact';
import {
  Checkbox,
  StatusIcon,
  Stepper,
  useLang,
  useLinkedSettings,
  withErrorBoundary,
} from '../../../authoring.ts';
import '../../../ui/drawings/disk.css';
import {
  NEW_STRIPE,
  OLD_STRIPE,
  PARITY_DISK,
  raidAfter,
  raidzAfter,
  STRIPE_STEPS,
  type StripeFailure,
  type StripeRead,
} from '#course/models/storage/interrupted-write.ts';
import { BlockFrame, Lane, Moves, Result } from '../block-parts/parts.tsx';
import './power-cut.css';
import { STRIPE_PRESETS, stripeCodec, stripeOutcome } from './settings.ts';
import { type PowerCutTexts, powerCutTexts } from './texts.ts';

interface View {
  readonly text: PowerCutTexts;
  readonly failure: StripeFailure;
  readonly change: (changes: Partial<StripeFailure>) => void;
}

const NAMES = ['D₁', 'D₂', 'D₃', 'P'];
const TONES = {
  old: 'healthy',
  new: 'healthy',
  writing: 'unknown',
  'stale-parity': 'degraded',
  corrupt: 'failed',
} as const;
const HALF_WRITTEN_STEP = STRIPE_STEPS.indexOf('half');
const COMMITTED_STEP = STRIPE_STEPS.indexOf('committed');

interface SectorProps {
  readonly disk: number;
  readonly value: number | undefined;
  readonly note: string;
  /** Whether the sector belongs to the stripe that is read after the restart. */
  readonly isLive: boolean;
}

function Sector({ disk, value, note, isLive }: SectorProps) {
  const kind = disk === PARITY_DISK ? 'parity' : 'data';
  return (
    <span class="cut-sector" data-kind={value === undefined ? 'free' : kind} data-live={isLive}>
      <b>{value === undefined ? '–' : value}</b> {note}
    </span>
  );
}

function Disks({ view, sectors }: { readonly view: View; sectors(disk: number): ComponentChildren }) {
  const { text, failure, change } = view;
  return (
    <div class="cut-disks">
      {NAMES.map((name, disk) => {
        const hasFailed = failure.failedDisk === disk;
        return (
          <button
            key={name}
            type="button"
            aria-pressed={hasFailed}
            class="draw-disk"
            data-tone={hasFailed ? 'failed' : undefined}
            onClick={() => change({ failedDisk: hasFailed ? undefined : disk })}
          >
            <span class="sr-only">{text('failDisk')}</span>
            <span class="cut-name">
              <StatusIcon tone={hasFailed ? 'failed' : 'healthy'} /> {name}
            </span>
            {sectors(disk)}
          </button>
        );
      })}
    </div>
  );
}

/** The calculation that checks the parity, or that recovers the block of the failed disk. */
function equation({ text, failure: { failedDisk } }: View, { stripe, data, outcome }: StripeRead): string {
  if (outcome === 'writing') return text('inRam');
  const stored = stripe.slice(0, PARITY_DISK);
  const parity = stripe[PARITY_DISK];
  if (failedDisk === PARITY_DISK) return text('noParity');
  if (failedDisk === undefined)
    return `${stored.join(' + ')} ${outcome === 'stale-parity' ? '≠' : '='} ${parity}`;
  return `${NAMES[failedDisk]} = ${[parity, ...stored.toSpliced(failedDisk, 1)].join(' − ')} = ${data[failedDisk]}`;
}

function Reading({ view, read }: { readonly view: View; readonly read: StripeRead }) {
  const { text, failure } = view;
  const blocks = read.data.map((block, disk) => (
    <span key={disk}>
      <span class={read.outcome === 'corrupt' && disk === failure.failedDisk ? 'cut-wrong' : undefined}>
        {block}
      </span>{' '}
    </span>
  ));
  return (
    <>
      <p class="cut-equation">{equation(view, read)}</p>
      <Result tone={TONES[read.outcome]} label={text('read')} value={blocks} verdict={text(read.outcome)} />
    </>
  );
}

function Lanes({ view }: { readonly view: View }) {
  const { text, failure } = view;
  const [raid, raidz] = [raidAfter(failure), raidzAfter(failure)];
  const age = (disk: number) => {
    if (OLD_STRIPE[disk] === NEW_STRIPE[disk]) return '';
    return text(raid.stripe[disk] === OLD_STRIPE[disk] ? 'sector.old' : 'sector.new');
  };
  const raidSectors = (disk: number) => {
    const log = disk === PARITY_DISK ? raid.partialParity : undefined;
    return (
      <>
        <Sector disk={disk} value={raid.stripe[disk]} note={age(disk)} isLive />
        {log !== undefined && <Sector disk={disk} value={log} note="PPL" isLive={false} />}
      </>
    );
  };
  const raidzSectors = (disk: number) => {
    const value = raidz.newPlace[disk];
    const note = text(value === undefined ? 'sector.free' : 'sector.new');
    return (
      <>
        <Sector disk={disk} value={OLD_STRIPE[disk]} note={text('sector.old')} isLive={!raidz.isCommitted} />
        <Sector disk={disk} value={value} note={note} isLive={raidz.isCommitted} />
      </>
    );
  };
  return (
    <div class="drawing blk-lanes">
      <Lane name={text('raid5')}>
        <Disks view={view} sectors={raidSectors} />
        <Reading view={view} read={raid} />
      </Lane>
      <Lane name={text(raidz.isCommitted ? 'raidz.new' : 'raidz.old')}>
        <Disks view={view} sectors={raidzSectors} />
        <Reading view={view} read={raidz} />
      </Lane>
    </div>
  );
}

function describe({ text, failure }: View): string {
  const raid = raidAfter(failure);
  const { isPowered, failedDisk, step } = failure;
  if (raid.outcome === 'writing') return text('say.writing');
  if (isPowered && failedDisk === undefined)
    return text(step < HALF_WRITTEN_STEP ? 'say.healthy' : 'say.finished');
  const disk = failedDisk ?? 0;
  const values = { name: NAMES[disk] ?? '', wrong: raid.data[disk] ?? 0, right: OLD_STRIPE[disk] ?? 0 };
  const withoutLog = raidAfter({ ...failure, hasPpl: false });
  const key = raid.outcome === withoutLog.outcome ? raid.outcome : 'ppl';
  return `${text(`say.raid.${key}`, values)} ${text(raidzAfter(failure).isCommitted ? 'say.raidz.new' : 'say.raidz.old')}`;
}

function StripeMoves({ view: { text, failure, change } }: { readonly view: View }) {
  const { step, isPowered, failedDisk } = failure;
  const Icon = isPowered ? Plug : Unplug;
  const isWriting = isPowered && step === HALF_WRITTEN_STEP;
  const write = () =>
    change({ step: isWriting ? COMMITTED_STEP : HALF_WRITTEN_STEP, isPowered: true, failedDisk: undefined });
  const next = () => {
    if (step !== HALF_WRITTEN_STEP) return 0;
    if (isPowered) return 1;
    return failedDisk === undefined ? 2 : undefined;
  };
  return (
    <Moves
      moves={[
        { label: text(isWriting ? 'move.finish' : 'move.write'), run: write },
        { label: text('move.cut'), run: () => change({ isPowered: false }), isDisabled: !isPowered },
        { label: text('move.fail'), run: () => change({ failedDisk: 1 }), isDisabled: failedDisk === 1 },
      ]}
      next={next()}
    >
      <span class="cut-power" data-on={isPowered}>
        <Icon size={18} aria-hidden="true" /> {text(isPowered ? 'power.on' : 'power.cut')}
      </span>
    </Moves>
  );
}

function StripeCut() {
  const text = powerCutTexts(useLang());
  const linked = useLinkedSettings<StripeFailure>(stripeCodec);
  const failure = linked.settings;
  const view: View = { text, failure, change: linked.update };
  return (
    <BlockFrame
      linked={linked}
      title={text('stripe.title')}
      question={text('stripe.question', { from: OLD_STRIPE[0] ?? 0, to: NEW_STRIPE[0] ?? 0 })}
      presets={STRIPE_PRESETS}
      presetLabel={(name) => text(`preset.${name}`)}
      sentence={describe(view)}
      guess={{
        options: {
          right: text('guess.right', { value: OLD_STRIPE[1] ?? 0 }),
          wrong: text('guess.wrong'),
          error: text('guess.error'),
        },
        outcome: stripeOutcome(failure),
      }}
      more={
        <>
          <div class="blk-controls cut-moment">
            <span>{text('moment')}</span>
            <Stepper
              labels={STRIPE_STEPS.map((step) => text(`stripe.${step}`))}
              at={failure.step}
              onChange={(step) => view.change({ step, isPowered: false })}
            />
          </div>
          <div class="blk-controls blk-secondary">
            <Checkbox {...linked.field('isParityFirst')} label={text('parityFirst')} />
            <Checkbox {...linked.field('hasPpl')} label={text('ppl')} />
          </div>
        </>
      }
    >
      <StripeMoves view={view} />
      <Lanes view={view} />
    </BlockFrame>
  );
}

export default withErrorBoundary(StripeCut);
