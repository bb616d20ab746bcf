/**
 * The card of one architecture: its diagram, its downtime and data loss against the targets, and its unmet
 * requirements.
 */

import type { Assessment, Needs } from '#course/models/architecture/choose.ts';
import type { Lang } from '#i18n/language.ts';
import { ArchitecturePicture } from '../../../ui/drawings/ArchitecturePicture.tsx';
import { LevelMeter } from '../../../ui/drawings/Meter.tsx';
import { Status } from '../../../ui/drawings/StatusIcon.tsx';
import { chooserTexts, minutesText, missingText, quantityText } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly needs: Needs;
  readonly assessment: Assessment;
  readonly isRecommended: boolean;
  readonly showsCapacity: boolean;
}

const SCALE_MINUTES = 1800;

/** Maps minutes to a fraction of the bar's length, on a logarithmic scale that starts at zero. */
const position = (minutes: number) => Math.log1p(minutes) / Math.log1p(SCALE_MINUTES);

function Bar({
  lang,
  kind,
  value,
  limit,
}: {
  lang: Lang;
  kind: 'downtime' | 'loss';
  value: number;
  limit: number;
}) {
  const text = chooserTexts(lang);
  const isOver = value > limit;
  return (
    <p class="ac-bar" data-tone={isOver ? 'failed' : 'healthy'}>
      <span>{text(kind)}</span>
      <Status>
        {minutesText(lang, value)}
        <span class="sr-only">, {text(isOver ? 'missed' : 'met')}</span>
      </Status>
      <LevelMeter share={position(value)} limit={position(limit)} />
    </p>
  );
}

export function Card({ lang, needs, assessment, isRecommended, showsCapacity }: Props) {
  const text = chooserTexts(lang);
  const { architecture, obstacles } = assessment;
  const missing = missingText(lang, assessment);
  const fit = isRecommended ? 'recommended' : 'oversized';
  const targets = obstacles.filter((one) => one === 'rto' || one === 'rpo');
  const obstructed = targets.length > 0 ? 'unsuitable' : 'lacking';
  const verdict = obstacles.length > 0 ? obstructed : fit;
  const tones = { recommended: 'healthy', oversized: 'unknown', lacking: 'degraded', unsuitable: 'failed' };
  return (
    <div class="ac-card" data-verdict={verdict}>
      <p class="ac-head" data-tone={tones[verdict]}>
        <b>{text(architecture)}</b>
        <Status>{text(`verdict.${verdict}`)}</Status>
      </p>
      <ArchitecturePicture architecture={architecture} servers={needs.servers} />
      <Bar lang={lang} kind="downtime" value={assessment.downtimeMinutes} limit={needs.rtoMinutes} />
      <Bar lang={lang} kind="loss" value={assessment.lossMinutes} limit={needs.rpoMinutes} />
      {showsCapacity && (
        <p class="ac-bar">
          <span>{text('capacity')}</span>
          <b>{quantityText(lang, assessment.usableBytes / 1e12, 'TB')}</b>
        </p>
      )}
      <p class="ac-reason">
        {targets.length > 0 &&
          `${text(targets.length > 1 ? 'why.both' : 'why.one', { target: targets.join().toUpperCase() })} `}
        {verdict === 'unsuitable'
          ? missing && text('why.missing', { missing })
          : text(`why.${verdict}`, { missing })}
      </p>
    </div>
  );
}
