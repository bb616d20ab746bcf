/** The same failure in each of the three architectures, with its downtime and data loss. */
import { PLANNED_FAILOVER_MINUTES } from '../../../../course/models/cluster/failover-seconds.ts';
import type { Architecture } from '../../../../course/worlds/architectures.ts';
import { durationText } from '../../../../i18n/duration.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { Status, type Tone } from '../../../../widgets/ui/drawings/StatusIcon.tsx';
import {
  ClusterSketch,
  SketchDisk,
  type SketchLink,
  type SketchNode,
  shopGuest,
} from '../cluster/ClusterSketch.tsx';
import { REPLICATION_MINUTES } from '../failover/orders.ts';
import { type FigureState, SmallFigure } from '../SmallFigure.tsx';
import type { ViewProps, Views } from '../view.ts';
import './architecture-figure.css';
import { type Outcome, outcomeOf } from './outcomes.ts';
import { architectureTexts } from './texts.ts';

interface Scene {
  readonly lang: Lang;
  readonly architecture: Architecture;
  readonly outcome: Outcome;
  readonly hasFailed: boolean;
}

const INTERVAL = durationText(REPLICATION_MINUTES * 60);

const needsRepair = ({ home, host }: Outcome) => host === home;

function downtimeText(outcome: Outcome, lang: Lang): string {
  if (needsRepair(outcome)) return durationText(outcome.downtimeS, ['h']);
  return architectureTexts(lang)('about', { time: durationText(PLANNED_FAILOVER_MINUTES * 60) });
}

function nodesOf({ lang, architecture, outcome, hasFailed }: Scene): SketchNode[] {
  const text = architectureTexts(lang);
  const host = hasFailed ? outcome.host : outcome.home;
  return outcome.nodes.map((name, at) => {
    const isDown = hasFailed && name === outcome.home;
    const isBehind = outcome.losesData && name !== outcome.home;
    const ownLabel = text(isBehind ? 'olderCopy' : 'disk');
    return {
      name,
      power: isDown ? 'failed' : 'on',
      guests: name === host ? [shopGuest(lang, !isDown)] : [],
      content: (
        <SketchDisk kind={isBehind ? 'copy' : 'data'} tone={isDown ? 'unknown' : undefined}>
          {architecture === 'ceph' ? text('copy', { number: at + 1 }) : ownLabel}
        </SketchDisk>
      ),
    };
  });
}

function Readout({
  label,
  tone,
  value,
}: {
  readonly label: string;
  readonly tone: Tone;
  readonly value: string;
}) {
  return (
    <div>
      <dt>{label}</dt>
      <dd>
        <Status tone={tone}>{value}</Status>
      </dd>
    </div>
  );
}

function Picture(scene: Scene) {
  const { lang, architecture, outcome, hasFailed } = scene;
  const text = architectureTexts(lang);
  const links: Record<Architecture, readonly SketchLink[]> = {
    'single-node': [],
    'dual-node': [
      { label: text(hasFailed ? 'interrupted' : 'replication', { interval: INTERVAL }), arrow: 'right' },
    ],
    ceph: [{ label: text('everyWrite') }],
  };
  const outageTone = needsRepair(outcome) ? 'failed' : 'degraded';
  const isDataLost = hasFailed && outcome.losesData;
  return (
    <div class="architecture-figure">
      <ClusterSketch
        lang={lang}
        nodes={nodesOf(scene)}
        links={links[architecture]}
        qdevice={architecture === 'dual-node' ? { note: text('thirdVote') } : undefined}
      />
      <dl class="architecture-readouts">
        <Readout
          label={text('downtime')}
          tone={hasFailed ? outageTone : 'healthy'}
          value={hasFailed ? downtimeText(outcome, lang) : text('downtime.none')}
        />
        <Readout
          label={text('loss')}
          tone={isDataLost ? 'degraded' : 'healthy'}
          value={text(isDataLost ? 'loss.minutes' : 'loss.none')}
        />
      </dl>
    </div>
  );
}

const viewFor =
  (architecture: Architecture) =>
  ({ lang }: ViewProps) => {
    const text = architectureTexts(lang);
    const outcome = outcomeOf(architecture);
    const values = { interval: INTERVAL, host: outcome.host, downtime: downtimeText(outcome, lang) };
    const states = (['running', 'fails'] as const).map(
      (state): FigureState => ({
        label: text(state),
        picture: (
          <Picture lang={lang} architecture={architecture} outcome={outcome} hasFailed={state === 'fails'} />
        ),
        result: text(`${architecture}.${state}.result`, values),
        caption: text(`${architecture}.${state}`, values),
      }),
    );
    return (
      <SmallFigure
        id={`architecture-${architecture}`}
        title={text(`${architecture}.title`)}
        states={states}
      />
    );
  };

export const VIEWS: Views = {
  'single-node': viewFor('single-node'),
  'dual-node': viewFor('dual-node'),
  ceph: viewFor('ceph'),
};
