/** Looks up the small figure that a lesson names in `view`. */
import { createContext, type FunctionComponent, h } from 'preact';
import type { Lang } from '../../../i18n/language.ts';

export interface ViewProps {
  readonly lang: Lang;
}

/** The small figures of one component, by the value of its `view` argument. */
export type Views = Readonly<Record<string, FunctionComponent<ViewProps>>>;

/** The number of the only state to draw, counted from 1. */
export const OnlyState = createContext<number | undefined>(undefined);

/** @throws Error that lists the component's views, if it has none with this name */
export function viewOf(
  component: string,
  views: Views,
  name: string,
  state?: number,
): FunctionComponent<ViewProps> {
  const view = Object.hasOwn(views, name) ? views[name] : undefined;
  if (!view)
    throw new Error(`<${component}> has no view "${name}". Use one of: ${Object.keys(views).join(', ')}.`);
  return (props) => h(OnlyState.Provider, { value: state }, h(view, props));
}
