/** Shows how long a RAID rebuild takes, how likely it is to hit a read error, and what data such an error destroys. */

import {
  Button,
  Chart,
  Checkbox,
  Choice,
  indices,
  type Lang,
  Legend,
  Slider,
  Status,
  StatusIcon,
  textsFor,
  useLang,
  useLinkedSettings,
  withErrorBoundary,
} from '../../../authoring.ts';
import '../../../ui/drawings/disk.css';
import { fixedDecimals, formatNumber, upToDecimals } from '#availability/notation/format-number.ts';
import { TERABYTE } from '#availability/read-errors.ts';
import de from '#content/i18n/rebuild-risk.de.json' with { type: 'json' };
import en from '#content/i18n/rebuild-risk.en.json' with { type: 'json' };
import {
  ARRAY_LAYOUTS,
  DISK_BYTES_PER_SECOND,
  ERRORS_PER_CLUSTER,
  errorChance,
  rebuildOf,
} from '#course/models/storage/rebuild.ts';
import { BlockFrame } from '../block-parts/parts.tsx';
import './rebuild-risk.css';
import { codec, GUESSES, PRESETS, type RebuildSettings, rebuildOutcome, STOPS } from './settings.ts';

const TONES = { array: 'failed', file: 'degraded', none: 'unknown' } as const;
const superscript = (value: number) => String(value).replace(/\d/g, (digit) => '⁰¹²³⁴⁵⁶⁷⁸⁹'.charAt(+digit));

function percentText(lang: Lang, share: number): string {
  if (share > 0.999) return `> ${percentText(lang, 0.999)}`;
  if (share < 0.0001) return `< ${percentText(lang, 0.0001)}`;
  return `${formatNumber(100 * share, lang, fixedDecimals(share < 0.01 ? 2 : 1))}\u202f%`;
}

function viewOf(lang: Lang, setup: RebuildSettings) {
  const { isHealthy } = setup;
  const rebuild = rebuildOf(isHealthy ? { ...setup, terabytes: 0 } : setup);
  const rounded = (value: number) => formatNumber(value, lang, upToDecimals(1));
  const values = {
    volume: `${rounded(rebuild.bytesRead / TERABYTE)}\u00a0TB`,
    time: isHealthy ? '?' : `${rounded(rebuild.hours)}\u00a0h`,
    speed: DISK_BYTES_PER_SECOND / 1e6,
    chance: isHealthy ? '?' : percentText(lang, rebuild.chance),
  };
  return { text: textsFor(lang, { de, en }), setup, rebuild, values };
}

type Props = { readonly view: ReturnType<typeof viewOf> };

function Disks({ view: { text, setup, rebuild, values } }: Props) {
  const hasFailed = (disk: number) => disk === 0 && !setup.isHealthy;
  return (
    <div class="drawing draw-panel risk-panel">
      <p>
        <b>{values.time}</b> {text('time', values)}
      </p>
      <div
        class="risk-disks"
        role="img"
        aria-label={text(setup.isHealthy ? 'healthy' : 'disks.description', values)}
      >
        {indices(setup.disks).map((disk) => (
          <span key={disk} class="draw-disk" data-tone={hasFailed(disk) ? 'failed' : undefined}>
            {hasFailed(disk) ? (
              <StatusIcon />
            ) : (
              <i class="risk-used" style={{ blockSize: `${setup.usedPercent}%` }} />
            )}
            {!setup.isHealthy && disk > 0 && disk <= rebuild.disksRead && (
              <i class="risk-read" style={{ blockSize: `${100 * rebuild.shareRead}%` }} />
            )}
          </span>
        ))}
      </div>
      <Legend
        entries={[
          { swatch: 'risk-used', label: text('used') },
          { swatch: 'risk-read', label: text('read', values) },
        ]}
      />
    </div>
  );
}

function Rebuilds({ view: { text, setup, rebuild, values } }: Props) {
  const hit = Math.round(100 * rebuild.chance);
  const errorFreeTone = setup.isHealthy ? 'unknown' : 'healthy';
  return (
    <div class="drawing draw-panel risk-panel">
      <p>
        <b>{values.chance}</b> {text('chance')}
      </p>
      <div
        class="risk-runs"
        role="img"
        aria-label={text(setup.isHealthy ? 'noRebuild' : 'runs.description', { hit })}
      >
        {indices(100).map((run) => (
          <StatusIcon key={run} tone={run < hit ? TONES[rebuild.loss] : errorFreeTone} />
        ))}
      </div>
      <p>
        {setup.isHealthy ? (
          text('noRebuild')
        ) : (
          <Status tone={TONES[rebuild.loss]}>{text(`loss.${rebuild.loss}`, { hit })}</Status>
        )}
      </p>
    </div>
  );
}

function Curve({ view: { text, setup, rebuild, values } }: Props) {
  const terabytes = rebuild.bytesRead / TERABYTE;
  const max = [50, 150].find((limit) => terabytes <= limit) ?? 300;
  const points = indices(101).map((at) => {
    const read = (at * max) / 100;
    return [read, errorChance(setup, read * TERABYTE)] as const;
  });
  return (
    <Chart
      description={text(setup.isHealthy ? 'noRebuild' : 'curve.description', values)}
      height={170}
      x={{ domain: [0, max], label: text('curve.x'), format: String }}
      y={{ domain: [0, 1], ticks: [0, 0.5, 1], label: text('curve.y'), format: (y) => `${100 * y}\u202f%` }}
      line={setup.isHealthy ? undefined : points}
    >
      {({ x, y, left, bottom }) => (
        <g class="risk-marker">
          <path d={`M${left} ${y(rebuild.chance)}H${x(terabytes)}V${bottom}`} />
          <circle cx={x(terabytes)} cy={y(rebuild.chance)} r={6} />
        </g>
      )}
    </Chart>
  );
}

/** `array` replaces values of the healthy array with which the widget opens. */
function RebuildRisk({ array }: { readonly array?: Partial<RebuildSettings> }) {
  const linked = useLinkedSettings<RebuildSettings>({ ...codec, opening: { ...codec.opening, ...array } });
  const setup = linked.settings;
  const view = viewOf(useLang(), setup);
  const { text, rebuild, values } = view;
  const slider = (name: keyof typeof STOPS, valueText: string) => (
    <Slider
      label={text(`slider.${name}`)}
      {...linked.field(name)}
      valueText={valueText}
      range={STOPS[name]}
    />
  );
  return (
    <BlockFrame
      linked={linked}
      title={text('title')}
      question={text('question')}
      presets={PRESETS}
      presetLabel={(name) => text(`preset.${name}`)}
      sentence={setup.isHealthy ? text('healthy') : `${text('say', values)} ${text(`say.${rebuild.loss}`)}`}
      guess={{
        options: Object.fromEntries(GUESSES.map((count) => [count, text('guess', { count })])),
        outcome: rebuildOutcome(setup),
      }}
      more={
        <>
          <div class="blk-controls blk-secondary">
            <Choice
              {...linked.field('layout')}
              legend={text('layout')}
              options={ARRAY_LAYOUTS.map((value) => ({ value, label: text(`layout.${value}`) }))}
            />
          </div>
          <div class="blk-sliders blk-secondary">
            {slider('disks', String(setup.disks))}
            {slider('terabytes', `${setup.terabytes}\u00a0TB`)}
            {slider('usedPercent', `${setup.usedPercent}\u202f%`)}
          </div>
        </>
      }
    >
      <div class="blk-sliders">
        <Button isPrimary={setup.isHealthy} onClick={() => linked.update({ isHealthy: !setup.isHealthy })}>
          {text(setup.isHealthy ? 'fail' : 'undo')}
        </Button>
        {slider('exponent', text('rate', { exponent: superscript(setup.exponent) }))}
        <Checkbox {...linked.field('isClustered')} label={text('clustered', { count: ERRORS_PER_CLUSTER })} />
      </div>
      <div class="risk">
        <Disks view={view} />
        <Rebuilds view={view} />
        <Curve view={view} />
      </div>
    </BlockFrame>
  );
}

export default withErrorBoundary(RebuildRisk);
