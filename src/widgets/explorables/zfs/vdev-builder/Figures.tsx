/** The pool's usable capacity and fault tolerance, and the figures that an admin compares them with. */
import type { JSX } from 'preact';
import { effectiveBytes } from '../../../../course/models/pool-design/capacity.ts';
import type { BuilderResult } from '../../../../course/models/pool-design/model.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { Figures } from '../../../ui/readouts/Figures.tsx';
import { binaryText, decimalText } from '../../../ui/text/byte-text.ts';
import { zfsSizeText } from '../../../ui/text/zfs-size-text.ts';
import { speedText } from './labels.ts';
import { builderTexts } from './texts.ts';

/** The fill level at which to plan an expansion. It is an operational rule, not a limit of ZFS. */
const PLAN_SHARE = 0.8;

interface Props {
  readonly lang: Lang;
  readonly view: BuilderResult;
}

export function Headline({ lang, view }: Props): JSX.Element {
  const text = builderTexts(lang);
  const bytes = effectiveBytes(view.capacity);
  const { guaranteed, best } = view.survival;
  const usable = (
    <>
      {decimalText(bytes, lang)} <small>({binaryText(bytes, lang)})</small>
    </>
  );
  const failures = (
    <>
      {guaranteed} {best > guaranteed && <small>({text('atBest', { best })})</small>}
    </>
  );
  return (
    <Figures
      class="vb-figures"
      figures={[
        [text('usable'), usable],
        [text('survives'), failures],
      ]}
    />
  );
}

export function Comparison({ lang, view: { capacity, speed } }: Props): JSX.Element {
  const text = builderTexts(lang);
  const bytes = effectiveBytes(capacity);
  const { usableBytes, sizeBytes } = capacity.space;
  const rawBytes = capacity.vdevs.reduce((sum, { diskBytes }) => sum + diskBytes, 0);
  return (
    <div>
      <Figures
        class="vb-comparison"
        figures={[
          [text('raw'), decimalText(rawBytes, lang)],
          ['zfs list', <samp key="zfs">{zfsSizeText(usableBytes)}</samp>],
          ['zpool list', <samp key="zpool">{zfsSizeText(sizeBytes)}</samp>],
          [text('plan'), decimalText(bytes * PLAN_SHARE, lang)],
          [text('throughput'), speedText(lang, speed.streamRead, speed.streamWrite)],
        ]}
      />
      <p class="widget-note vb-listed">
        {text(bytes === usableBytes ? 'listedSame' : 'listed', {
          listed: zfsSizeText(usableBytes),
          size: binaryText(usableBytes, lang),
        })}{' '}
        {capacity.vdevs.some(({ layout }) => 'parity' in layout) && text('listedParity')}
      </p>
    </div>
  );
}
