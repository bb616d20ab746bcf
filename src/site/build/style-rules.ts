/** Tells by class names alone whether the rules of a minified style sheet can apply to a page. */

/** Names of which a page must have at least one. */
type AnyOf = readonly string[];

export interface StyleRule {
  readonly text: string;
  /** The conditions of each selector that names a class. */
  readonly selectors: readonly (readonly AnyOf[])[];
}

const RULE = /(?:^|(?<=[{};]))([^{};@]+)\{(?:[^{}]*\})?/g;
const INNERMOST_ARGUMENTS = /:([\w-]+)\(([^()]*)\)/g;

/** Rewrites `:is(.a,.b)` and `:where(.a,.b)` as `.a|b`, and drops all other arguments. */
function flatten(selectors: string): string {
  const flatter = selectors.replace(INNERMOST_ARGUMENTS, (_all, name: string, list: string) => {
    const classes = list.split(',').map((selector) => conditionsOf(selector)[0]?.join('|'));
    return ['is', 'where'].includes(name) && !classes.includes(undefined) ? `.${classes.join('|')}` : '';
  });
  return flatter === selectors ? flatter : flatten(flatter);
}

const conditionsOf = (selector: string): readonly AnyOf[] =>
  (selector.match(/(?<=\.)[a-z_][\w|-]*/gi) ?? []).map((names) => names.split('|'));

/** The rules that depend on a class. */
export function classRulesOf(css: string): readonly StyleRule[] {
  return [...css.matchAll(RULE)].flatMap(([text, list = '']) => {
    const selectors = flatten(list)
      .split(',')
      .map(conditionsOf)
      .filter(({ length }) => length > 0);
    return selectors.length > 0 ? { text, selectors } : [];
  });
}

export function classesOf(html: string): ReadonlySet<string> {
  return new Set(html.match(/(?<= class=")[^"]*/g)?.flatMap((names) => names.split(/\s+/)));
}

export function canApply({ selectors }: StyleRule, classes: ReadonlySet<string>): boolean {
  return selectors.some((conditions) => conditions.every((names) => names.some((name) => classes.has(name))));
}
