/**
 * A table that compares each architecture's simulated mean annual downtime with the calculated value (`formula`), or
 * with the figure from the talk on which the course is based (`slide`).
 */
import { formatHours } from '#availability/notation/duration.ts';
import { formatAvailability } from '#availability/notation/percent.ts';
import { useLang } from '../../../authoring.ts';
import { ArchitectureTable } from '../three-architectures/ArchitectureTable.tsx';
import { comparisonTexts } from '../three-architectures/texts.ts';
import { type DowntimeStatistics, type Expectation, hoursOf, unavailabilityOf } from './model.ts';
import { yearsTexts } from './texts.ts';

interface Props {
  readonly rows: readonly (Expectation & { readonly simulated: DowntimeStatistics | undefined })[];
  readonly beside: 'formula' | 'slide';
}

export function MeanTable({ rows, beside }: Props) {
  const lang = useLang();
  const text = yearsTexts(lang);
  const expectedText = (unavailability: number) =>
    text('value', {
      time: formatHours(hoursOf(unavailability), lang),
      availability: formatAvailability(unavailability, lang),
    });
  const simulatedText = ({ meanHours, marginHours }: DowntimeStatistics) =>
    text('valueMargin', {
      time: formatHours(meanHours, lang),
      margin: formatHours(marginHours, lang),
      availability: formatAvailability(unavailabilityOf(meanHours), lang),
    });
  return (
    <ArchitectureTable
      caption={text('meanCaption')}
      headings={[text('architecture'), text('simulated'), text(beside)]}
    >
      {rows.map(({ architecture, simulated, [beside]: other }) => (
        <tr key={architecture}>
          <th scope="row">{comparisonTexts(lang)(`architecture.${architecture}`)}</th>
          <td data-label={text('simulated')}>{simulated ? simulatedText(simulated) : text('notYet')}</td>
          <td data-label={text(beside)}>{expectedText(other)}</td>
        </tr>
      ))}
    </ArchitectureTable>
  );
}
