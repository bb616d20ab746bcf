/** Tells by class names and data attributes alone whether the rules of a style sheet can apply to a page. */
import { AtRule, type Node, parse, Rule } from 'postcss';
import selectorParser, { type Selector } from 'postcss-selector-parser';

/** Names of which a page must have at least one. */
type AnyOf = readonly string[];

export interface StyleRule {
  /** The rule with the conditions around it, such as a media query. Rules with equal texts have the same effect. */
  readonly text: string;
  /** The conditions of each selector that has any. */
  readonly selectors: readonly (readonly AnyOf[])[];
}

/** `:is(.a, .b)` and `:where(.a, .b)` need one of their classes. The arguments of other pseudo-classes are ignored. */
function classesIn(selector: Selector): readonly AnyOf[] {
  return selector.nodes.flatMap((node) => {
    if (node.type === 'class') return [[node.value]];
    if (node.type !== 'pseudo' || ![':is', ':where'].includes(node.value)) return [];
    const options = node.nodes.map((option) => classesIn(option)[0] ?? []);
    return options.every(({ length }) => length > 0) ? [options.flat()] : [];
  });
}

function dataAttributesIn(selector: Selector): readonly AnyOf[] {
  return selector.nodes.flatMap((node) => {
    if (node.type !== 'attribute' || !node.attribute.startsWith('data-')) return [];
    return [
      [node.operator === '=' && !node.insensitive ? `${node.attribute}=${node.value}` : node.attribute],
    ];
  });
}

/** Scripts change attributes, so these count only where a selector names no class. */
function conditionsOf(selector: Selector): readonly AnyOf[] {
  const classes = classesIn(selector);
  return classes.length > 0 ? classes : dataAttributesIn(selector);
}

/** The headings of the blocks around a node, outermost first. */
function contextOf({ parent }: Node): string {
  if (parent instanceof AtRule) return `${contextOf(parent)}@${parent.name} ${parent.params}{`;
  return parent instanceof Rule ? `${contextOf(parent)}${parent.selector}{` : '';
}

/** The rules that depend on a class or a data attribute. */
export function parseRules(css: string): readonly StyleRule[] {
  const rules: StyleRule[] = [];
  parse(css).walkRules((rule) => {
    if (rule.parent instanceof AtRule && rule.parent.name.endsWith('keyframes')) return;
    const { nodes } = selectorParser().astSync(rule.selector);
    const selectors = nodes.map(conditionsOf).filter(({ length }) => length > 0);
    if (selectors.length > 0) rules.push({ text: contextOf(rule) + rule.toString(), selectors });
  });
  return rules;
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
