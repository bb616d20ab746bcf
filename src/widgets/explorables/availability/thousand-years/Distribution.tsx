/** How many years had which downtime: a bar to scale for each architecture, and the numbers below it. */
import { Fragment } from 'preact';
import '../../../ui/drawings/meter.css';
import { formatHours } from '../../../../availability/notation/duration.ts';
import type { Architecture } from '../../../../course/worlds/architectures.ts';
import type { Lang } from '../../../ui/frame/texts.ts';
import { arenaTexts } from '../three-worlds/texts.ts';
import { WorldsTable } from '../three-worlds/WorldsTable.tsx';
import { bins, type Simulated } from './model.ts';
import { yearsTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly rows: readonly {
    readonly architecture: Architecture;
    readonly simulated: Simulated | undefined;
  }[];
}

export function Distribution({ lang, rows }: Props) {
  const text = yearsTexts(lang);
  const binNames = bins.map(({ id, upToHours }) =>
    id === 'none' || id === 'more'
      ? text(`bin.${id}`)
      : text('bin.upTo', { time: formatHours(upToHours, lang) }),
  );
  const binHeadings = bins.map(({ id }, at) => (
    <Fragment key={id}>
      <i class={`years-${id}`} aria-hidden="true" /> {binNames[at]}
    </Fragment>
  ));
  const played = rows.flatMap(({ architecture, simulated }) =>
    simulated ? [{ architecture, simulated, name: arenaTexts(lang)(`architecture.${architecture}`) }] : [],
  );
  return (
    <>
      <div class="years-bars" aria-hidden="true">
        {played.map(({ architecture, simulated: { counts, years }, name }) => (
          <div key={architecture}>
            <span>{name}</span>
            <div class="draw-track">
              {bins.map(({ id }, at) => (
                <i
                  key={id}
                  class={`years-${id}`}
                  style={{ inlineSize: `${(100 * (counts[at] ?? 0)) / years}%` }}
                />
              ))}
            </div>
          </div>
        ))}
      </div>
      <WorldsTable caption={text('yearsCaption')} headings={[text('architecture'), ...binHeadings]}>
        {played.map(({ architecture, simulated: { counts }, name }) => (
          <tr key={architecture}>
            <th scope="row">{name}</th>
            {bins.map(({ id }, at) => (
              <td key={id} data-label={binNames[at]}>
                {counts[at]}
              </td>
            ))}
          </tr>
        ))}
      </WorldsTable>
    </>
  );
}
