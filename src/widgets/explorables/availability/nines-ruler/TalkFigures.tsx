/**
 * A table that compares each availability class's computed annual downtime with the figure in the talk on which the
 * course is based.
 */
import { slideClasses } from '#availability/classes.ts';
import { formatDuration } from '#availability/notation/duration.ts';
import { significant } from '#availability/notation/format-number.ts';
import { formatPercentExactly } from '#availability/notation/percent.ts';
import { Disclosure, Table, useLang } from '../../../authoring.ts';
import { rulerTexts } from './texts.ts';

export function TalkFigures() {
  const lang = useLang();
  const text = rulerTexts(lang);
  const hours = (value: number) => formatDuration({ value, unit: 'h' }, lang, significant(3));
  return (
    <Disclosure title={text('talk')}>
      <Table label={text('talk')} headings={[text('field'), text('talk.computed'), text('talk.slide')]}>
        {slideClasses.map((row) => (
          <tr key={row.id}>
            <th scope="row">{formatPercentExactly(row.availability, lang)}</th>
            <td>{hours(row.computedHoursPerYear)}</td>
            <td>{hours(row.slideHoursPerYear)}</td>
          </tr>
        ))}
      </Table>
    </Disclosure>
  );
}
