/** Rules for what a page loads and says. */
import { createHash } from 'node:crypto';
import type { HTMLElement } from 'node-html-parser';
import { EXAMPLE_NAME } from '#course/how-to/names.ts';
import { ancestorOf, eachElement, type ParsedPage } from './page.ts';

const LOADING_ATTRIBUTES = ['src', 'srcset', 'poster', 'data', 'action', 'component-url', 'renderer-url'];
const SPOKEN_ATTRIBUTES = ['aria-label', 'aria-description', 'aria-valuetext', 'alt', 'title', 'placeholder'];
const CODE_TAGS = ['code', 'pre', 'samp', 'var', 'textarea', 'annotation'];

/** `https://example.org/` or `//example.org/` */
const OTHER_HOST = /^(https?:)?\/\//;
/** `url(https://example.org/font.woff2)` or `@import "//example.org/a.css"` */
export const OTHER_HOST_IN_CSS = /(url\(|@import)\s*["']?(https?:)?\/\/[^)"']*/;
/** What a missing value turns into. Perl's message about "an undefined value" is quoted on purpose. */
const MISSING_VALUE = /\bundefined\b(?! value)|\bNaN\b|\bInfinity\b|\[object Object\]/;
/** `{count}`, or a whole text such as `search.none`. The commands' own placeholders are in capitals. */
const UNRESOLVED_TEXT = /\{[a-z]\w*\}|^[a-z][a-zA-Z]+(\.[a-z][a-zA-Z]+)+$/;

/** The addresses that the browser requests because of this element. */
function requestsOf({ rawTagName, attrs }: HTMLElement): string[] {
  const isLoaded = /^(link|use|image)$/.test(rawTagName) && !/^(canonical|alternate|expect)$/.test(attrs.rel);
  return [...LOADING_ATTRIBUTES, ...(isLoaded ? ['href'] : [])].flatMap((name) => attrs[name] ?? []);
}

/** The site's addresses that the page loads or links to. They keep an anchor, but not a widget's settings. */
export function targetsOf({ address, elements }: ParsedPage): string[] {
  const written = elements.flatMap((one) =>
    one.rawTagName === 'a' ? (one.attrs.href ?? []) : requestsOf(one),
  );
  return [...new Set(written)]
    .filter((one) => !OTHER_HOST.test(one) && !/^(data|mailto):/.test(one))
    .map((one) => new URL(one, `http://localhost${address}`))
    .map(({ pathname, hash }) => decodeURIComponent(pathname + (hash.includes('?') ? '' : hash)));
}

const ownHost = eachElement((element) => {
  const css = element.rawTagName === 'style' ? element.rawText : (element.attrs.style ?? '');
  return (
    (requestsOf(element).some((one) => OTHER_HOST.test(one)) || OTHER_HOST_IN_CSS.test(css)) && 'other host'
  );
});

const allowedScripts = eachElement((element, { elements }) => {
  const { rawTagName, attrs } = element;
  if (Object.keys(attrs).some((name) => /^on[a-z]+$/.test(name))) return 'handler that the policy blocks';
  if (rawTagName !== 'script' || attrs.src || /json|text\/plain/.test(attrs.type)) return;
  const policy = elements.find((one) => one.attrs['http-equiv'] === 'Content-Security-Policy')?.attrs.content;
  const hash = createHash('sha256').update(element.rawText).digest('base64');
  return !policy?.includes(hash) && 'script that the policy blocks';
});

const resolvedTexts = eachElement((element) => {
  const { rawTagName, attrs, childNodes } = element;
  if (rawTagName === 'script' || rawTagName === 'style') return;
  for (const name in attrs)
    if (
      /^(undefined|NaN)$/.test(attrs[name]) ||
      (/^(style|d|transform|href)$/.test(name) && MISSING_VALUE.test(attrs[name]))
    )
      return `missing value in ${name}`;
  const isLiteral = (one: HTMLElement) =>
    CODE_TAGS.includes(one.rawTagName) ||
    one.attrs.translate === 'no' ||
    OTHER_HOST.test(one.attrs.href ?? '');
  const texts = [
    ...childNodes.flatMap(({ nodeType, rawText }) => (nodeType === 3 ? rawText : [])),
    ...SPOKEN_ATTRIBUTES.flatMap((name) => attrs[name] ?? []),
  ];
  if (texts.some((text) => MISSING_VALUE.test(text))) return 'missing value';
  const isUnresolved = texts.some((text) => UNRESOLVED_TEXT.test(text));
  return isUnresolved && !isLiteral(element) && !ancestorOf(element, isLiteral) && 'unresolved text';
});

const commands = eachElement((element, { address }) => {
  const { classList } = element;
  if (classList.contains('own-command'))
    return (
      address.includes('/how-to/') && element.text.search(EXAMPLE_NAME) >= 0 && 'example name in a command'
    );
  if (classList.contains('command-path'))
    return !element.closest('.command')?.querySelector('.command-line') && 'click path outside a command';
});

export const CONTENT_RULES = [ownHost, allowedScripts, resolvedTexts, commands];
