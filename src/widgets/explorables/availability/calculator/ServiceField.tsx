/** The field for the service hours, with a button that switches between office hours and around the clock. */
import type { JSX } from 'preact';
import { formatNumber, upToDecimals } from '#availability/notation/format-number.ts';
import { readServiceHours } from '#availability/notation/service-hours.ts';
import { countedHours } from '#course/models/calculator/model.ts';
import { Button, TextField, useDraft, useLang } from '../../../authoring.ts';
import { applyDefinitions } from './entry.ts';
import type { PartProps } from './props.ts';
import { calculatorTexts } from './texts.ts';

export function ServiceField({ linked }: PartProps): JSX.Element {
  const lang = useLang();
  const text = calculatorTexts(lang);
  const { settings } = linked;
  const always = text('service.always');
  const draft = useDraft({
    value: settings.service,
    format: (service) => service?.text ?? always,
    read: readServiceHours,
    onChange: (service) => linked.change(applyDefinitions(settings, { service })),
    restore: () => linked.change(settings),
  });
  const other = settings.service ? always : text('service.office');
  const hours = formatNumber(countedHours('week', settings), lang, upToDecimals(2));
  const choose = (): void => {
    draft.type(other);
    draft.settle();
  };
  return (
    <TextField
      id={`${linked.id}-service`}
      label={text('service')}
      draft={draft}
      notation={{ limit: String, example: text('service.office') }}
      lastValidText={settings.service?.text ?? always}
      hint={text(settings.service?.days === 7 ? 'service.daily' : 'service.week', { hours })}
    >
      <Button onClick={choose}>{text('service.use', { hours: other })}</Button>
    </TextField>
  );
}
