/** A failover, one phase at a time: the cluster above a time bar that is drawn to scale. */
import { Timer } from 'lucide-preact';
import { PLANNED_FAILOVER_MINUTES } from '../../../../course/models/cluster/failover-seconds.ts';
import { durationText, minuteClockText } from '../../../../i18n/duration.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { ClusterSketch, SketchDisk, type SketchNode, shopGuest } from '../cluster/ClusterSketch.tsx';
import { type FigureState, SmallFigure } from '../SmallFigure.tsx';
import type { ViewProps } from '../view.ts';
import './failover-figure.css';
import { MOMENTS, PHASES } from './moments.ts';
import { failoverTexts } from './texts.ts';

const STATES = ['failure', 'detection', 'fencing', 'restart', 'online'] as const;
const TOTAL = durationText(PLANNED_FAILOVER_MINUTES * 60);

interface Moment {
  readonly lang: Lang;
  readonly nowS: number;
}

/** A phase's length, in whole minutes if it is longer than one. */
function lengthText({ fromS, untilS }: (typeof PHASES)[number]): string {
  const seconds = untilS - fromS;
  return durationText(seconds > 60 ? Math.round(seconds / 60) * 60 : seconds);
}

function Cluster({ lang, nowS }: Moment) {
  const text = failoverTexts(lang);
  const hasNoticed = nowS >= MOMENTS.detection;
  const isFenced = nowS >= MOMENTS.fencing;
  const hasStarted = nowS >= MOMENTS.restart;
  const booting = { ...shopGuest(lang), tone: 'degraded', note: text('booting') } as const;
  const failed: SketchNode = {
    name: 'PMX1',
    power: 'failed',
    status: isFenced ? { tone: 'fenced', text: text('fenced') } : undefined,
    guests: hasStarted ? [] : [shopGuest(lang, false)],
    content: <SketchDisk tone="unknown">{text('disk')}</SketchDisk>,
  };
  const survivor: SketchNode = {
    name: 'PMX2',
    status: isFenced && !hasStarted ? { tone: 'blocked', text: text('waiting') } : undefined,
    guests: hasStarted ? [nowS >= MOMENTS.online ? shopGuest(lang) : booting] : [],
    content: (
      <SketchDisk kind={hasStarted ? 'data' : 'copy'}>{text(hasStarted ? 'disk' : 'replica')}</SketchDisk>
    ),
  };
  return (
    <ClusterSketch
      lang={lang}
      nodes={[failed, survivor]}
      links={[hasNoticed ? { label: text('noticed'), tone: 'failed' } : { label: 'Corosync' }]}
      qdevice={{ votesFor: hasNoticed ? [survivor.name] : [] }}
    />
  );
}

function TimeBar({ lang, nowS }: Moment) {
  const text = failoverTexts(lang);
  return (
    <div class="failover-time">
      <p class="failover-clock">
        <Timer role="img" aria-label={text('clock')} />{' '}
        {nowS >= MOMENTS.online ? text('about', { time: TOTAL }) : `${minuteClockText(nowS)} min`}
      </p>
      <div class="failover-bar" aria-hidden="true">
        {PHASES.filter(({ fromS }) => fromS < nowS).map(({ name, tone, fromS, untilS }) => (
          <i
            key={name}
            data-tone={tone}
            style={{ inlineSize: `${(100 * (Math.min(untilS, nowS) - fromS)) / MOMENTS.online}%` }}
          />
        ))}
      </div>
      <p class="failover-phases">
        {PHASES.map((phase) => (
          <span key={phase.name} data-tone={phase.tone} data-future={phase.fromS >= nowS}>
            <b>{text(`${phase.name}.label`)}</b> {lengthText(phase)}{' '}
          </span>
        ))}
      </p>
    </div>
  );
}

export function Phases({ lang }: ViewProps) {
  const text = failoverTexts(lang);
  const values = {
    total: TOTAL,
    ...Object.fromEntries(PHASES.map((phase) => [phase.name, lengthText(phase)])),
  };
  const states = STATES.map(
    (state): FigureState => ({
      label: text(`${state}.label`),
      picture: (
        <>
          <Cluster lang={lang} nowS={MOMENTS[state]} />
          <TimeBar lang={lang} nowS={MOMENTS[state]} />
        </>
      ),
      result: text(`${state}.result`, values),
      caption: text(state, values),
    }),
  );
  return <SmallFigure id="failover-phases" title={text('phases.title')} states={states} />;
}
