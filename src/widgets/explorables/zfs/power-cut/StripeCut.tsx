/** Cut the power during a write to RAID-5 and RAIDZ1, then fail a disk. */

import { Zap } from 'lucide-preact';
import type { ComponentChildren } from 'preact';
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
} from '../../../../course/models/storage/interrupted-write.ts';
import { xor } from '../../../../course/models/storage/stripe.ts';
import { Checkbox } from '../../../ui/controls/Checkbox.tsx';
import { Stepper } from '../../../ui/controls/Stepper.tsx';
import { Sign } from '../../../ui/drawings/Sign.tsx';
import type { Lang } from '../../../ui/frame/texts.ts';
import { useLinkedSettings } from '../../../ui/frame/useLinkedSettings.ts';
import { BlockFrame, Lane, Result } from '../parts/parts.tsx';
import './power-cut.css';
import { STRIPE_PRESETS, stripeCodec } from './settings.ts';
import { type PowerCutTexts, powerCutTexts } from './texts.ts';

interface View {
  readonly text: PowerCutTexts;
  readonly failure: StripeFailure;
  readonly change: (changes: Partial<StripeFailure>) => void;
}

const NAMES = ['D₁', 'D₂', 'D₃', 'P'];
const TONES = { old: 'healthy', new: 'healthy', 'stale-parity': 'degraded', corrupt: 'failed' } as const;
const hex = (byte = 0) => byte.toString(16).toUpperCase().padStart(2, '0');

interface SectorProps {
  readonly disk: number;
  readonly byte: number | undefined;
  readonly note: string;
  /** Does it belong to the stripe that is read after the restart? */
  readonly isLive: boolean;
}

function Sector({ disk, byte, note, isLive }: SectorProps) {
  const kind = disk === PARITY_DISK ? 'parity' : 'data';
  return (
    <span class="cut-sector" data-kind={byte === undefined ? 'free' : kind} data-live={isLive}>
      <b>{byte === undefined ? '–' : hex(byte)}</b> {note}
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
              <Sign tone={hasFailed ? 'failed' : 'healthy'} /> {name}
            </span>
            {sectors(disk)}
          </button>
        );
      })}
    </div>
  );
}

function Reading({ view: { text, failure }, read }: { readonly view: View; readonly read: StripeRead }) {
  const { failedDisk } = failure;
  const others = read.stripe.filter((_, disk) => disk !== failedDisk);
  const name = failedDisk === undefined ? text('check') : `${NAMES[failedDisk]} =`;
  const bytes = read.data.map((byte, disk) => (
    <span key={disk}>
      <span class={read.outcome === 'corrupt' && disk === failedDisk ? 'cut-wrong' : undefined}>
        {hex(byte)}
      </span>{' '}
    </span>
  ));
  return (
    <>
      <p class="cut-equation">
        {name}{' '}
        <code>
          {others.map((byte) => hex(byte)).join(' ⊕ ')} = <b>{hex(xor(...others))}</b>
        </code>
      </p>
      <Result tone={TONES[read.outcome]} label={text('read')} value={bytes} verdict={text(read.outcome)} />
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
        <Sector disk={disk} byte={raid.stripe[disk]} note={age(disk)} isLive />
        <Sector disk={disk} byte={log} note={log === undefined ? '' : 'PPL'} isLive={false} />
      </>
    );
  };
  const raidzSectors = (disk: number) => {
    const byte = raidz.newPlace[disk];
    const note = text(byte === undefined ? 'sector.free' : 'sector.new');
    return (
      <>
        <Sector disk={disk} byte={OLD_STRIPE[disk]} note={text('sector.old')} isLive={!raidz.isCommitted} />
        <Sector disk={disk} byte={byte} note={note} isLive={raidz.isCommitted} />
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
  const disk = failure.failedDisk ?? 0;
  const values = { name: NAMES[disk] ?? '', wrong: hex(raid.data[disk]), right: hex(OLD_STRIPE[disk]) };
  const withoutLog = raidAfter({ ...failure, hasPpl: false });
  const key = raid.outcome === withoutLog.outcome ? raid.outcome : 'ppl';
  return `${text(`say.raid.${key}`, values)} ${text(raidzAfter(failure).isCommitted ? 'say.raidz.new' : 'say.raidz.old')}`;
}

export default function StripeCut({ lang }: { readonly lang: Lang }) {
  const text = powerCutTexts(lang);
  const linked = useLinkedSettings(stripeCodec);
  const failure = linked.settings;
  const view: View = { text, failure, change: linked.update };
  return (
    <BlockFrame
      {...{ lang, linked }}
      title={text('stripe.title')}
      question={text('stripe.question', { from: hex(OLD_STRIPE[0]), to: hex(NEW_STRIPE[0]) })}
      presets={STRIPE_PRESETS}
      presetLabel={(name) => text(`preset.${name}`)}
      sentence={describe(view)}
    >
      <div class="blk-controls cut-moment">
        <span>
          <Zap size={16} aria-hidden="true" /> {text('moment')}
        </span>
        <Stepper
          lang={lang}
          labels={STRIPE_STEPS.map((step) => text(`stripe.${step}`))}
          at={failure.step}
          onChange={(step) => view.change({ step })}
        />
      </div>
      <Lanes view={view} />
      <div class="blk-controls blk-secondary">
        <Checkbox {...linked.field('isParityFirst')} label={text('parityFirst')} />
        <Checkbox {...linked.field('hasPpl')} label={text('ppl')} />
      </div>
    </BlockFrame>
  );
}
