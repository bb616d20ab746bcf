/** The distribution of annual downtime, as a stacked bar per architecture and as a table. */
import '../../../ui/drawings/meter.css';
import { formatHours } from '#availability/notation/duration.ts';
import type { Architecture } from '#course/three-architectures/architectures.ts';
import { type Lang, Legend, useLang } from '../../../authoring.ts';
import { ArchitectureTable } from '../three-architectures/ArchitectureTable.tsx';
import { comparisonTexts } from '../three-architectures/texts.ts';
import { bins, type DowntimeStatistics } from './model.ts';
import { yearsTexts } from './texts.ts';

interface Props {
  readonly rows: readonly {
    readonly architecture: Architecture;
    readonly simulated: DowntimeStatistics | undefined;
  }[];
}

const nameOf = (lang: Lang, architecture: Architecture) =>
  comparisonTexts(lang)(`architecture.${architecture}`);

function binName(lang: Lang, { id, upToHours }: (typeof bins)[number]): string {
  const text = yearsTexts(lang);
  return id === 'none' || id === 'more'
    ? text(`bin.${id}`)
    : text('bin.upTo', { time: formatHours(upToHours, lang) });
}

export function Bars({ rows }: Props) {
  const lang = useLang();
  const text = yearsTexts(lang);
  return (
    <div class="years-bars">
      {rows.map(({ architecture, simulated }) => (
        <div key={architecture}>
          <span>{nameOf(lang, architecture)}</span>
          <div class="draw-track" aria-hidden="true">
            {simulated?.counts.map((count, at) => (
              <i
                key={at}
                class={`years-${bins[at]?.id}`}
                style={{ inlineSize: `${(100 * count) / simulated.years}%` }}
              />
            ))}
          </div>
          <span>
            {simulated ? text('mean', { time: formatHours(simulated.meanHours, lang) }) : text('notYet')}
          </span>
        </div>
      ))}
      <Legend entries={bins.map((bin) => ({ swatch: `years-${bin.id}`, label: binName(lang, bin) }))} />
    </div>
  );
}

export function Counts({ rows }: Props) {
  const lang = useLang();
  const text = yearsTexts(lang);
  const names = bins.map((bin) => binName(lang, bin));
  return (
    <ArchitectureTable caption={text('yearsCaption')} headings={[text('architecture'), ...names]}>
      {rows.map(({ architecture, simulated }) => (
        <tr key={architecture}>
          <th scope="row">{nameOf(lang, architecture)}</th>
          {names.map((name, at) => (
            <td key={name} data-label={name}>
              {simulated?.counts[at] ?? 0}
            </td>
          ))}
        </tr>
      ))}
    </ArchitectureTable>
  );
}
