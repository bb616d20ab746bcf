import type { Design } from '#course/models/pool-setup/design.ts';
import type { LinkedSettings } from '../../../authoring.ts';

/** The props shared by the capacity calculator's editors. */
export interface EditorProps {
  readonly linked: LinkedSettings<Design>;
}
