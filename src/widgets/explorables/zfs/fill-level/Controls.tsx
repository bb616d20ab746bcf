/**
 * The controls of the pool fill level widget: the fill level, the share of data deleted, a snapshot, the kind of
 * files and the allocation strategy.
 */

import { searches } from '#course/models/fill-level/metaslab-store.ts';
import type { FillSettings } from '#course/models/fill-level/model.ts';
import { fileKindNames } from '#course/models/fill-level/workload.ts';
import {
  Button,
  Checkbox,
  Choice,
  ClickerSteps,
  Disclosure,
  type LinkedSettings,
  MoreInColumn,
  Slider,
  useLang,
} from '../../../authoring.ts';
import { MAX_DELETED_PERCENT, nextSeed } from './settings.ts';
import { fillTexts } from './texts.ts';

export function Controls({ linked }: { readonly linked: LinkedSettings<FillSettings> }) {
  const { settings, update, field } = linked;
  const text = fillTexts(useLang());
  const { level, deleted } = settings;
  return (
    <div class="widget-stack fl-controls">
      <Slider
        {...field('level')}
        label={text('level')}
        range={{ min: 0, max: 100 }}
        valueText={text('levelValue', { level })}
      />
      <ClickerSteps values={[60, 80, 90, 95]} current={level} onChange={field('level').onChange} />
      <MoreInColumn linked={linked}>
        <Slider
          {...field('deleted')}
          label={text('deleted')}
          range={{ min: 0, max: MAX_DELETED_PERCENT, step: 10 }}
          valueText={text('deletedValue', { deleted })}
        />
        <Checkbox label={text('snapshot')} {...field('hasSnapshot')} />
        <Disclosure title={text('options')}>
          <Choice
            {...field('files')}
            legend={text('files')}
            options={fileKindNames.map((value) => ({ value, label: text(`files.${value}`) }))}
          />
          <Choice
            {...field('search')}
            legend={text('search')}
            options={searches.map((value) => ({ value, label: text(`search.${value}`) }))}
          />
          <div class="button-row">
            <Button onClick={() => update({ seed: nextSeed(settings.seed) })}>{text('again')}</Button>
          </div>
          <p class="field-hint">{text('model')}</p>
        </Disclosure>
      </MoreInColumn>
    </div>
  );
}
