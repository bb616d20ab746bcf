/** Each HA setting as the web interface shows it, above its effect on the shop. */
import type { ComponentChildren } from 'preact';
import { PLANNED_FAILOVER_MINUTES } from '../../../../course/models/cluster/failover-seconds.ts';
import { durationText } from '../../../../i18n/duration.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { clusterViewTexts } from '../../../../widgets/workbench/web-interface/texts.ts';
import {
  ClusterSketch,
  SketchDisk,
  type SketchLink,
  type SketchNode,
  shopGuest,
} from '../cluster/ClusterSketch.tsx';
import { type FigureState, SmallFigure } from '../SmallFigure.tsx';
import type { ViewProps, Views } from '../view.ts';
import { fillDialog } from './dialogs.ts';
import './ha-figure.css';
import { type Effect, HA_RUNS, maintenanceCommand, NODES, RESOURCE_DIALOG, RULE_DIALOG } from './runs.ts';
import { haTexts } from './texts.ts';
import { Dialog, Shell } from './Windows.tsx';

type StateName =
  | `resource.${'without' | 'with'}`
  | `rule.${'running' | 'failed' | 'returned'}`
  | `maintenance.${'before' | 'enable' | 'disable'}`;

interface EffectProps {
  readonly lang: Lang;
  readonly effect: Effect;
  readonly showsDisks: boolean;
}

function EffectSketch({ lang, effect, showsDisks }: EffectProps) {
  const text = haTexts(lang);
  const nodes = NODES.map((name): SketchNode => {
    const isDown = effect.failed.includes(name);
    const isReplica = name !== effect.host && name !== effect.formerHost;
    return {
      name,
      power: isDown ? 'failed' : 'on',
      status: effect.inMaintenance.includes(name)
        ? { tone: 'degraded', text: text('inMaintenance') }
        : undefined,
      guests: name === effect.host ? [shopGuest(lang, effect.isOnline)] : [],
      content: showsDisks && (
        <SketchDisk kind={isReplica ? 'copy' : 'data'} tone={isDown ? 'unknown' : undefined}>
          {text(isReplica ? 'replica' : 'disk')}
        </SketchDisk>
      ),
    };
  });
  const move: SketchLink = {
    label: text(effect.hasRestarted ? 'restart' : 'migration'),
    arrow: effect.host === NODES[0] ? 'left' : 'right',
    isHidden: effect.host === effect.formerHost,
  };
  return <ClusterSketch lang={lang} nodes={nodes} links={[move]} />;
}

function stateOf(lang: Lang, name: StateName, effect: Effect, setting: ComponentChildren): FigureState {
  const text = haTexts(lang);
  const values = { host: effect.host, failover: durationText(PLANNED_FAILOVER_MINUTES * 60) };
  return {
    label: text(`${name}.label`),
    picture: (
      <div class="ha-figure">
        {setting}
        <EffectSketch lang={lang} effect={effect} showsDisks={name.startsWith('resource.')} />
      </div>
    ),
    result: text(`${name}.result`, values),
    caption: text(name),
  };
}

function Resource({ lang }: ViewProps) {
  const run = HA_RUNS.resource;
  const { dialog } = fillDialog(run.world, RESOURCE_DIALOG, lang);
  const states = (['without', 'with'] as const).map((state) =>
    stateOf(
      lang,
      `resource.${state}`,
      run[state],
      <Dialog lang={lang} dialog={dialog} isClosed={state === 'without'} />,
    ),
  );
  return <SmallFigure id="ha-resource" title={haTexts(lang)('resource.title')} states={states} />;
}

function Rule({ lang }: ViewProps) {
  const run = HA_RUNS.rule;
  const { dialog } = fillDialog(run.world, RULE_DIALOG, lang);
  const states = (['running', 'failed', 'returned'] as const).map((state) =>
    stateOf(lang, `rule.${state}`, run[state], <Dialog lang={lang} dialog={dialog} />),
  );
  return <SmallFigure id="ha-rule" title={haTexts(lang)('rule.title')} states={states} />;
}

function Maintenance({ lang }: ViewProps) {
  const [host] = NODES;
  const states = (['before', 'enable', 'disable'] as const).map((state) =>
    stateOf(
      lang,
      `maintenance.${state}`,
      HA_RUNS.maintenance[state],
      <Shell
        path={[host, clusterViewTexts(lang)('page.shell')]}
        prompt={`root@${host}:~#`}
        command={state === 'before' ? '' : maintenanceCommand(state)}
        longest={maintenanceCommand('disable')}
      />,
    ),
  );
  return <SmallFigure id="ha-maintenance" title={haTexts(lang)('maintenance.title')} states={states} />;
}

export const VIEWS: Views = { resource: Resource, rule: Rule, maintenance: Maintenance };
