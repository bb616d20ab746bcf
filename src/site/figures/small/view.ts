/** Looks up the small figure that a lesson names in `view`. */
import type { FunctionComponent } from 'preact';
import type { Lang } from '../../../i18n/language.ts';

export interface ViewProps {
  readonly lang: Lang;
}

/** The small figures of one component, by the value of its `view` argument. */
export type Views = Readonly<Record<string, FunctionComponent<ViewProps>>>;

/** @throws Error that lists the component's views, if it has none with this name */
export function viewOf(component: string, views: Views, name: string): FunctionComponent<ViewProps> {
  const view = Object.hasOwn(views, name) ? views[name] : undefined;
  if (view) return view;
  throw new Error(`<${component}> has no view "${name}". Use one of: ${Object.keys(views).join(', ')}.`);
}
