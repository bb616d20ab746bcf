import type { Design } from '#course/models/pool-setup/design.ts';
import type { Lang } from '#i18n/language.ts';
import type { LinkedSettings } from '../../../ui/frame/useLinkedSettings.ts';

/** The props shared by the capacity calculator's editors. */
export interface EditorProps {
  readonly lang: Lang;
  readonly linked: LinkedSettings<Design>;
}
