/** Tells by class names and data attributes alone whether the rules of a minified style sheet can apply to a page. */

/** Names of which a page must have at least one. */
type AnyOf = readonly string[];

export interface StyleRule {
  readonly text: string;
  /** The conditions of each selector that has any. */
  readonly selectors: readonly (readonly AnyOf[])[];
}

const RULE = /(?:^|(?<=[{};]))([^{};@]+)\{(?:[^{}]*\})?/g;
const INNERMOST_ARGUMENTS = /:([\w-]+)\(([^()]*)\)/g;

/** Rewrites `:is(.a,.b)` and `:where(.a,.b)` as `.a|b`, and drops all other arguments. */
function flatten(selectors: string): string {
  const flatter = selectors.replace(INNERMOST_ARGUMENTS, (_all, name: string, list: string) => {
    const classes = list.split(',').map((selector) => classesIn(selector)[0]?.join('|'));
    return ['is', 'where'].includes(name) && !classes.includes(undefined) ? `.${classes.join('|')}` : '';
  });
  return flatter === selectors ? flatter : flatten(flatter);
}

const classesIn = (selector: string): readonly AnyOf[] =>
  (selector.match(/(?<=\.)[a-z_][\w|-]*/gi) ?? []).map((names) => names.split('|'));

/** Scripts change attributes, so these count only where a selector names no class. */
function conditionsOf(selector: string): readonly AnyOf[] {
  const classes = classesIn(selector);
  return classes.length > 0
    ? classes
    : (selector.match(/data-[\w-]+(=[\w-]+)?/g) ?? []).map((name) => [name]);
}

/** The rules that depend on a class or a data attribute. */
export function parseRules(css: string): readonly StyleRule[] {
  return [...css.matchAll(RULE)].flatMap(([text, list = '']) => {
    const selectors = flatten(list)
      .split(',')
      .map(conditionsOf)
      .filter(({ length }) => length > 0);
    return selectors.length > 0 ? { text, selectors } : [];
  });
}

/** The page's class names, and its data attributes as both `data-a` and `data-a=b`. */
export function namesIn(html: string): ReadonlySet<string> {
  return new Set(
    [...html.matchAll(/ (class|data-[\w-]+)(?:="([^"]*)")?/g)].flatMap(([, name = '', value = '']) =>
      name === 'class' ? value.split(/\s+/) : [name, `${name}=${value}`],
    ),
  );
}

export function canApply({ selectors }: StyleRule, present: ReadonlySet<string>): boolean {
  return selectors.some((conditions) => conditions.every((names) => names.some((name) => present.has(name))));
}
