/** Checks a SCORM 1.2 manifest against the rules of IMS Content Packaging 1.1.2 and ADL's additions. */
import type { Page } from '@playwright/test';

const PACKAGING = 'http://www.imsproject.org/xsd/imscp_rootv1p1p2';
const SCORM_TYPE = '{http://www.adlnet.org/xsd/adlcp_rootv1p2}scormtype';
const MANIFEST = 'imsmanifest.xml';

interface XmlElement {
  readonly namespace: string | null;
  readonly name: string;
  /** Keyed by name, or by `{namespace}name`. */
  readonly attributes: Readonly<Record<string, string>>;
  readonly children: readonly string[];
  readonly text: string;
}

interface Rule {
  /** Matches the names of the children, each followed by a space. */
  readonly children: RegExp;
  readonly required?: Readonly<Record<string, RegExp>>;
  readonly optional?: Readonly<Record<string, RegExp>>;
  readonly text?: RegExp;
}

const ID = /^[A-Za-z_][\w.-]*$/;
const URL_TEXT = /^(?:[\w.~!$&'()*+,;=@/-]|%[\dA-F]{2}){1,2000}$/;
const upTo = (length: number): RegExp => new RegExp(`^.{1,${length}}$`, 'su');
const NONE = /^$/;

/** SCORM is stricter than the schema: it requires titles, an organization with an item, and a type for each resource. */
const RULES: Readonly<Record<string, Rule>> = {
  manifest: {
    children: /^(metadata )?organizations resources $/,
    required: { identifier: ID },
    optional: { version: upTo(20) },
  },
  metadata: { children: /^(schema )?(schemaversion )?$/ },
  schema: { children: NONE, text: /^ADL SCORM$/ },
  schemaversion: { children: NONE, text: /^1\.2$/ },
  organizations: { children: /^(organization )+$/, required: { default: ID } },
  organization: { children: /^title (item )+(metadata )?$/, required: { identifier: ID } },
  item: {
    children: /^title (item )*(metadata )?$/,
    required: { identifier: ID },
    optional: { identifierref: upTo(2000) },
  },
  title: { children: NONE, text: upTo(200) },
  resources: { children: /^(resource )+$/ },
  resource: {
    children: /^(metadata )?(file )*$/,
    required: { identifier: ID, type: /^webcontent$/, [SCORM_TYPE]: /^(sco|asset)$/, href: URL_TEXT },
  },
  file: { children: /^(metadata )?$/, required: { href: URL_TEXT } },
};

/** Parses with the browser's XML parser. Returns all elements in document order, or none if the text is not well-formed. */
function parse(page: Page, xml: string): Promise<readonly XmlElement[]> {
  return page.evaluate((source) => {
    const document = new DOMParser().parseFromString(source, 'application/xml');
    if (document.querySelector('parsererror')) return [];
    return [...document.querySelectorAll('*')].map((element) => ({
      namespace: element.namespaceURI,
      name: element.localName,
      attributes: Object.fromEntries(
        [...element.attributes]
          .filter(({ name }) => !/^xmlns(:|$)/.test(name))
          .map(({ namespaceURI, localName, value }) => [
            `${namespaceURI ? `{${namespaceURI}}` : ''}${localName}`,
            value,
          ]),
      ),
      children: [...element.children].map(({ localName }) => localName),
      text: [...element.childNodes]
        .flatMap((node) => (node instanceof Text ? [node.data] : []))
        .join('')
        .trim(),
    }));
  }, xml);
}

function elementProblems({ namespace, name, attributes, children, text }: XmlElement): readonly string[] {
  const rule = RULES[name];
  if (!rule || namespace !== PACKAGING) return [`${name}: unknown element`];
  const allowed = { ...rule.required, ...rule.optional };
  const invalid = Object.keys({ ...rule.required, ...attributes }).filter(
    (key) => !allowed[key]?.test(attributes[key] ?? ''),
  );
  return [
    ...(rule.children.test(children.map((child) => `${child} `).join('')) ? [] : [`${name}: wrong children`]),
    ...((rule.text ?? NONE).test(text) ? [] : [`${name}: wrong text`]),
    ...invalid.map((key) => `${name}: wrong attribute ${key}`),
  ];
}

const repeatedIn = (values: readonly string[]): string[] =>
  values.filter((value, at) => values.indexOf(value) < at);
const missingFrom = (known: readonly string[], values: readonly string[]): string[] =>
  values.filter((value) => !known.includes(value));

/** Lists what is wrong with the manifest of a package, including files that it lacks or lists in vain. */
export async function manifestProblems(
  page: Page,
  files: ReadonlyMap<string, Buffer>,
): Promise<readonly string[]> {
  const elements = await parse(page, String(files.get(MANIFEST)));
  if (elements[0]?.name !== 'manifest') return ['not a well-formed manifest'];
  const values = (key: string, name?: string): string[] =>
    elements.flatMap((one) => (name === undefined || one.name === name ? (one.attributes[key] ?? []) : []));
  const listed = values('href', 'file').map(decodeURIComponent);
  const present = [...files.keys()].filter((path) => path !== MANIFEST);
  const problems = {
    'repeated identifier': repeatedIn(values('identifier')),
    'unknown organization': missingFrom(values('identifier', 'organization'), values('default')),
    'unknown resource': missingFrom(values('identifier', 'resource'), values('identifierref')),
    'unlisted launch page': missingFrom(listed, values('href', 'resource').map(decodeURIComponent)),
    'repeated file': repeatedIn(listed),
    'unlisted file': missingFrom(listed, present),
    'missing file': missingFrom(present, listed),
  };
  return [
    ...elements.flatMap(elementProblems),
    ...Object.entries(problems).flatMap(([problem, found]) => found.map((value) => `${problem} ${value}`)),
  ];
}
