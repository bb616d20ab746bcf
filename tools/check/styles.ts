/** Checks that ever fewer styles bypass the shared sizes, the breakpoints and `<Button>`. */
import { readFileSync, statSync } from 'node:fs';
import { filesBelow } from './files.ts';
import type { CheckResult } from './sizes.ts';

/** Lower a limit when you have converted a file. Never raise one. */
const LIMITS = { 'font sizes': 211, gaps: 221, breakpoints: 35, buttons: 52 };

type Kind = keyof typeof LIMITS;

/** docs/code/widgets.md says what each is for. Queries cannot read variables, so tokens.css cannot hold them. */
export const BREAKPOINTS = {
  width: ['30rem', '34rem', '38rem', '44rem', '50rem', '56rem', '64rem', '72rem'],
  height: ['27rem', '32rem', '36rem', '42rem'],
};

const REMEDIES: Record<Kind, string> = {
  'font sizes': 'use a --text-… variable from src/site/styles/tokens.css',
  gaps: 'use a --gap-… variable from src/site/styles/tokens.css',
  breakpoints: `use a width of ${BREAKPOINTS.width.join(', ')} or a height of ${BREAKPOINTS.height.join(', ')}`,
  buttons: 'use <Button> or <LinkButton> from src/widgets/ui/controls/Button.tsx',
};

const SOURCE_FILES = /\.(css|astro|tsx)$/;
const COMMENT = /\/\*.*?\*\//gs;
/** Lengths in `em` and `%` follow the surrounding text, such as that of a picture that scales, and do not count. */
const FIXED_LENGTH = /\d(rem|px)\b/;

/** Whether a query has a size that is not a breakpoint. A container may be measured in `em` of its own text. */
function hasOwnBreakpoint(query: string): boolean {
  const length = query.startsWith('@container') ? /[\d.]+(rem|px)\b/g : /[\d.]+(r?em|px)\b/g;
  return query.split(/[()]/).some((condition) => {
    const allowed = /height|block-size/.test(condition) ? BREAKPOINTS.height : BREAKPOINTS.width;
    return condition.match(length)?.some((size) => !allowed.includes(size));
  });
}

interface Rule {
  readonly kind: Kind;
  readonly pattern: RegExp;
  readonly counts: (match: string) => boolean;
}

const hasFixedLength = (declaration: string) => FIXED_LENGTH.test(declaration);

const STYLE_RULES: readonly Rule[] = [
  { kind: 'font sizes', pattern: /(?<![\w-])font(-size)?:[^;{}]+/g, counts: hasFixedLength },
  { kind: 'gaps', pattern: /(?<![\w-])(row-|column-)?gap:[^;{}]+/g, counts: hasFixedLength },
  { kind: 'breakpoints', pattern: /@(media|container)\b[^{]+/g, counts: hasOwnBreakpoint },
];

/** `<Button>` replaces the class `button` on buttons and links, but not `button-row` or `button-link`. */
const BUTTON_RULE: Rule = {
  kind: 'buttons',
  pattern: /<(button|a)\s[^<]*?\bclass=("[^"]*"|\{[^}]*\})/g,
  counts: (tag) => /["'` ]button["'` ]/.test(tag.slice(tag.indexOf('class='))),
};

export interface Finding {
  readonly kind: Kind;
  readonly line: number;
  readonly text: string;
}

export function findOwnStyles(file: string, source: string): Finding[] {
  const code = source.replace(COMMENT, (comment) => comment.replace(/[^\n]/g, ''));
  return (file.endsWith('.tsx') ? [BUTTON_RULE] : STYLE_RULES)
    .flatMap(({ kind, pattern, counts }) =>
      [...code.matchAll(pattern)]
        .filter(([match]) => counts(match))
        .map(({ 0: match, index }) => ({
          kind,
          line: code.slice(0, index).split('\n').length,
          text: match.replace(/\s+/g, ' ').trim(),
        })),
    )
    .sort((a, b) => a.line - b.line);
}

export function compareWithLimits(findings: readonly Finding[], limits: Record<Kind, number>): CheckResult {
  const counts = (Object.keys(limits) as Kind[]).map((kind) => ({
    kind,
    count: findings.filter((finding) => finding.kind === kind).length,
    limit: limits[kind],
  }));
  const summary = counts.map(({ kind, count, limit }) => `${kind} ${count}/${limit}`).join(', ');
  const problems = counts
    .filter(({ count, limit }) => count > limit)
    .map(({ kind, count, limit }) => `${kind}: ${count - limit} over the limit; ${REMEDIES[kind]}`);
  if (problems.length === 0) return { ok: true, lines: [summary] };
  return { ok: false, lines: [summary, ...problems, 'To list the lines: npm run check -- --styles PATH…'] };
}

function findingsIn(paths: readonly string[]): (Finding & { readonly file: string })[] {
  return paths
    .flatMap((path) => (statSync(path).isDirectory() ? filesBelow([path], SOURCE_FILES) : [path]))
    .flatMap((file) => findOwnStyles(file, readFileSync(file, 'utf8')).map((found) => ({ file, ...found })));
}

export function checkStyles(): CheckResult {
  return compareWithLimits(findingsIn(['src']), LIMITS);
}

/** The lines that count in these files or folders, each with its remedy, and then the totals. */
export function listOwnStyles(paths: readonly string[]): string[] {
  return [
    ...findingsIn(paths).map(({ file, line, text, kind }) => `${file}:${line}  ${text}  (${REMEDIES[kind]})`),
    `In all of src: ${checkStyles().lines[0]}`,
  ];
}
