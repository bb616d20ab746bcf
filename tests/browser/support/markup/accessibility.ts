/** What axe would report, as far as the markup shows it without styles and scripts. */
import axe from 'axe-core';
import type { HTMLElement } from 'node-html-parser';
import { ancestorOf, childrenOf, eachElement, type ParsedPage, quote, type Rule } from './page.ts';

const { ariaAttrs, ariaRoles } = axe.utils.getStandards();

const ID_LISTS =
  /^(aria-(labelledby|describedby|controls|owns|activedescendant|errormessage)|for|form|headers|popovertarget)$/;
const FIELDS = ['input', 'select', 'textarea'];
const TAG_ROLES = {
  a: 'link',
  button: 'button',
  summary: 'button',
  img: 'img',
  select: 'combobox',
  textarea: 'textbox',
};
/** Elements that have no role, so that a screen reader ignores their `aria-label`. */
const PLAIN_TAGS = ['div', 'span', 'p', 'b', 'i', 'strong', 'em', 'code', 'pre', 'small'];
const LIST_ITEMS = { ul: ['li'], ol: ['li'], dl: ['dt', 'dd', 'div'] };

const roleOf = ({ attrs, rawTagName }: HTMLElement): string | undefined =>
  attrs.role ?? TAG_ROLES[rawTagName];
const isHidden = ({ attrs }: HTMLElement) => attrs['aria-hidden'] === 'true' || 'hidden' in attrs;

function isTabStop({ rawTagName: tag, attrs }: HTMLElement): boolean {
  if ('disabled' in attrs || 'hidden' in attrs) return false;
  if (attrs.tabindex) return Number(attrs.tabindex) >= 0;
  return tag === 'a' ? 'href' in attrs : tag === 'button' || tag === 'summary' || FIELDS.includes(tag);
}

function spokenText(element: HTMLElement): string {
  const { 'aria-label': label, alt } = element.attrs;
  if (label || alt) return label || alt;
  return element.childNodes
    .map((child: HTMLElement) =>
      child.nodeType !== 1 ? child.text : isHidden(child) ? '' : spokenText(child),
    )
    .join('');
}

function hasName(element: HTMLElement, { byId, elements }: ParsedPage): boolean {
  const { attrs, rawTagName, id } = element;
  const hasText = (one: HTMLElement | undefined) => one && spokenText(one).trim() !== '';
  if (attrs['aria-label']?.trim() || attrs.title || attrs.alt?.trim()) return true;
  if (attrs['aria-labelledby']?.split(' ').some((other) => hasText(byId.get(other)))) return true;
  if (rawTagName === 'svg') return hasText(childrenOf(element).find((one) => one.rawTagName === 'title'));
  if (!FIELDS.includes(rawTagName))
    return (
      ariaRoles[roleOf(element)]?.nameFromContent !== false && roleOf(element) !== 'img' && hasText(element)
    );
  const label =
    ancestorOf(element, (one) => one.rawTagName === 'label') ??
    elements.find((one) => one.rawTagName === 'label' && one.attrs.for === id);
  return hasText(label) && spokenText(label).trim() !== spokenText(element).trim();
}

const names = eachElement((element, page) => {
  const { rawTagName: tag, attrs } = element;
  if (tag === 'img' && attrs.alt === '') return;
  const needsName = ariaRoles[roleOf(element)]?.accessibleNameRequired || /^(input|iframe|h[1-6])$/.test(tag);
  // A script names what it reveals.
  const isUnnamed = needsName && !isHidden(element) && !hasName(element, page);
  return isUnnamed && !ancestorOf(element, isHidden) && 'no name';
});

const references = eachElement(({ attrs }, { byId }) => {
  for (const name in attrs) {
    // A closed popup need not exist.
    if (!ID_LISTS.test(name) || (name === 'aria-controls' && attrs['aria-expanded'] === 'false')) continue;
    if (attrs[name].split(' ').some((other) => !byId.has(other))) return `${name} names no element`;
  }
});

const uniqueIds = eachElement(
  (element, { byId }) => element.id && byId.get(element.id) !== element && 'repeated id',
);

const aria = eachElement((element) => {
  const { attrs, rawTagName } = element;
  const role = ariaRoles[roleOf(element)];
  for (const name in attrs) {
    if (!name.startsWith('aria-')) continue;
    const {
      type,
      values = type === 'boolean' ? ['true', 'false'] : undefined,
      global,
    } = ariaAttrs[name] ?? {};
    if (!type || values?.includes(attrs[name]) === false) return `invalid ${name}`;
    const isPlain = !role && PLAIN_TAGS.includes(rawTagName);
    const isAllowed = global || [role?.allowedAttrs, role?.requiredAttrs].flat().includes(name);
    if (((role || isPlain) && !isAllowed) || (isPlain && /^aria-label/.test(name)))
      return `misplaced ${name}`;
  }
  if (!attrs.role) return;
  if (!role || role.type === 'abstract') return 'unknown role';
  if (rawTagName !== 'input' && role.requiredAttrs?.some((name) => !(name in attrs)))
    return 'role lacks its state';
  if (role.requiredContext && !ancestorOf(element, (one) => role.requiredContext.includes(one.attrs.role)))
    return 'role lacks its parent';
});

const controls = eachElement((element) => {
  if (!isTabStop(element)) return;
  if (ancestorOf(element, (one) => one.rawTagName === 'a' || ariaRoles[roleOf(one)]?.childrenPresentational))
    return 'control within a control or picture';
  const isSilent = ({ attrs }: HTMLElement) => attrs['aria-hidden'] === 'true';
  const isOff = ({ attrs }: HTMLElement) => 'inert' in attrs || 'hidden' in attrs;
  return (
    (isSilent(element) || ancestorOf(element, isSilent)) && !ancestorOf(element, isOff) && 'silent tab stop'
  );
});

const listsAndTables = eachElement((element) => {
  const { rawTagName: tag, parentNode, attrs } = element;
  if (attrs.role) return;
  const items = !parentNode.attrs.role && LIST_ITEMS[parentNode.rawTagName];
  if (items && ![...items, 'script', 'template'].includes(tag)) return 'no list item';
  const isInList = () => ancestorOf(element, (one) => LIST_ITEMS[one.rawTagName]?.includes(tag));
  if (/^(li|dt|dd)$/.test(tag) && !isInList()) return 'outside a list';
  return tag === 'table' && !element.querySelector('th') && 'no header cell';
});

const headings: Rule = ({ elements }) => {
  const all = elements.filter(({ rawTagName }) => /^h[1-6]$/.test(rawTagName));
  const levelOf = (heading: HTMLElement | undefined) => Number(heading?.rawTagName[1] ?? 0);
  return all
    .filter((one, at) => levelOf(one) > levelOf(all[at - 1]) + 1)
    .map((one) => `skipped level: ${quote(one)}`);
};

const head: Rule = ({ address, html }) =>
  Object.entries({
    language: new RegExp(`<html [^>]*lang="${address.startsWith('/en/') ? 'en' : 'de'}"`),
    title: /<title>[^<]+<\/title>/,
    'viewport that can be zoomed': /<meta name="viewport" content="width=device-width, initial-scale=1"/,
    'main part': /<main\b/,
  }).flatMap(([name, pattern]) => (pattern.test(html) ? [] : `no ${name}`));

const languages = eachElement(
  ({ attrs }) => 'lang' in attrs && !/^(de|en)$/.test(attrs.lang) && 'unknown language',
);

export const ACCESSIBILITY_RULES = [
  head,
  languages,
  headings,
  uniqueIds,
  references,
  listsAndTables,
  names,
  aria,
  controls,
];
