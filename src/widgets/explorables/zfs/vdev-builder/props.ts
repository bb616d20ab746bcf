import type { Design } from '../../../../course/models/pool-design/design.ts';
import type { Lang } from '../../../../i18n/texts.ts';
import type { LinkedSettings } from '../../../ui/frame/useLinkedSettings.ts';

/** What every editor of the pool is given. */
export interface EditorProps {
  readonly lang: Lang;
  readonly linked: LinkedSettings<Design>;
}
