/** The pool planner's form for the current pool and the target pool. */
import type { JSX } from 'preact';
import { vdevKinds } from '../../../../course/models/pool-design/edit.ts';
import { diskCount, sizesOf } from '../../../../course/models/pool-design/rows.ts';
import { limits, type PlanRequest } from '../../../../course/models/pool-planner/plan-request.ts';
import type { Lang } from '../../../../i18n/language.ts';
import type { LinkedSettings } from '../../../ui/frame/useLinkedSettings.ts';
import { PoolFields } from '../pool-setup/PoolFields.tsx';
import { ONE_MIRROR, RowsEditor } from '../pool-setup/RowsEditor.tsx';
import { plannerTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly linked: LinkedSettings<PlanRequest>;
}

export function PlanRequestEditor({ lang, linked }: Props): JSX.Element {
  const { start, free, used, wanted } = linked.settings;
  return (
    <div class="setup-fields">
      <PoolFields
        lang={lang}
        id={linked.id}
        kinds={vdevKinds}
        maxDisks={limits.disks}
        value={{ vdevs: start, free, used }}
        onChange={({ vdevs, ...others }) => linked.update({ ...others, start: vdevs })}
      />
      <RowsEditor
        {...linked.field('wanted')}
        lang={lang}
        legend={plannerTexts(lang)('wanted')}
        kinds={vdevKinds}
        firstRow={ONE_MIRROR}
        remainingDisks={limits.disks - diskCount(wanted)}
        knownSizes={[...start, ...free].flatMap(sizesOf)}
      />
    </div>
  );
}
