/** Which file uses which, across scripts, style sheets, pages and the modules that the build generates. */
import { posix } from 'node:path';
import { escapeRegExp } from '../../../src/site/glossary/first-uses.ts';
import { type Reference, resolveImport, SCRIPT, scriptReferences, styleReferences } from './references.ts';

export const PAGE = /^content\/docs\/.*\.mdx$/;
const SLIDE = /^<Slide\b[\s\S]*?^<\/Slide>/gm;

/** A page's slides are shown in the decks and not on the page, so the graph treats them as a file of their own. */
export const slidesFile = (page: string): string => `${page}#slides`;
export const slidesIn = (mdx: string): string => mdx.match(SLIDE)?.join('\n') ?? '';

const importOf = (target: string | RegExp): Reference => ({ kind: 'import', target });

/** The decks also contain generated slides, which may use any of the presenter's components. */
const DECK = [/#slides$/, /^src\/site\/presenter\/(Slide|Notes|Cue|pictures\/\w+)\.astro$/].map(importOf);

/** The references of the modules that plugins in `src/site/build/` generate. */
const GENERATED: Readonly<Record<string, readonly Reference[]>> = {
  'virtual:exercises': [
    'src/site/build/exercises.ts',
    /^labs\/.*\.ts$/,
    /^src\/compat\/\w+\/adapter\.ts$/,
  ].map(importOf),
  'virtual:quorate-slides': DECK,
  'virtual:quorate-slides/talk': DECK,
  'virtual:quorate-slides/webinar': DECK,
  'astro:content': [{ kind: 'read', target: PAGE }],
};

/** What the build inserts into the page of each guide. */
const GUIDE_PARTS = [
  /^src\/site\/components\/(GuideStep|GuideCases|Ask|Verify)\.astro$/,
  /^content\/how-to\//,
].map(importOf);

/** `<Lab />` needs no import. `<PoolFigure />` is a copy of `QuorumFigure.astro` that shows `PoolFigures.tsx`. */
function mdxReferences(path: string, mdx: string): Reference[] {
  const tags = new Set(mdx.match(/(?<=<)[A-Z]\w*/g));
  const components = [...tags].flatMap((tag) => {
    const figure = tag.endsWith('Figure') ? [`/${tag}s\\.tsx$`, '/QuorumFigure\\.astro$'] : [];
    return [`^src/.*/${tag}\\.astro$`, ...figure].map((pattern) => new RegExp(pattern));
  });
  const imports = [...mdx.matchAll(/^import .* from ['"](.+)['"]/gm)].flatMap(([, specifier = '']) => {
    const target = resolveImport(path, specifier);
    // The build leads a released path, such as `widgets/Wager.astro`, to the file of that name in today's folder.
    return target ? [new RegExp(`/${escapeRegExp(posix.basename(target))}$`)] : [];
  });
  return [...[...components, ...imports].map(importOf), ...(/^guide:/m.test(mdx) ? GUIDE_PARTS : [])];
}

function referencesIn(path: string, text: string): [file: string, references: readonly Reference[]][] {
  if (SCRIPT.test(path)) return [[path, scriptReferences(path, text)]];
  if (path.endsWith('.css')) return [[path, styleReferences(path, text)]];
  if (!path.endsWith('.mdx')) return [];
  return [
    [path, mdxReferences(path, text.replace(SLIDE, ''))],
    [slidesFile(path), mdxReferences(path, slidesIn(text))],
  ];
}

/** A file that refers to another, and how. */
export interface User {
  readonly file: string;
  readonly kind: Reference['kind'];
}

/** Returns the direct users of a file. The file need not exist any more. */
export type UsersOf = (file: string) => readonly User[];

export function buildGraph(files: ReadonlyMap<string, string>): UsersOf {
  const byPath = new Map<string, User[]>();
  const byPattern = new Map<string, { pattern: RegExp; users: User[] }>();
  const sources = [...files].flatMap(([path, text]) => referencesIn(path, text));
  for (const [file, references] of [...sources, ...Object.entries(GENERATED)])
    for (const { kind, target } of references) {
      if (typeof target === 'string') {
        if (!byPath.has(target)) byPath.set(target, []);
        byPath.get(target)?.push({ file, kind });
      } else {
        if (!byPattern.has(target.source)) byPattern.set(target.source, { pattern: target, users: [] });
        byPattern.get(target.source)?.users.push({ file, kind });
      }
    }
  const patterns = [...byPattern.values()];
  const known = new Map<string, readonly User[]>();
  return (file) => {
    const users = known.get(file) ?? [
      ...(byPath.get(file) ?? []),
      ...patterns.flatMap(({ pattern, users }) => (pattern.test(file) ? users : [])),
    ];
    known.set(file, users);
    return users;
  };
}

/** For each reached file, the shortest chain from a changed file to it, with both ends. */
export type Reach = ReadonlyMap<string, readonly string[]>;

/** Follows `next` from the last file of each chain until nothing new is found. */
export function spread(
  chains: readonly (readonly string[])[],
  next: (file: string) => readonly string[],
): Reach {
  const reach = new Map<string, readonly string[]>();
  const add = (file: string | undefined, chain: readonly string[]): void => {
    if (file !== undefined && !reach.has(file)) reach.set(file, chain);
  };
  for (const chain of chains) add(chain.at(-1), chain);
  // Iterating over a map also visits the entries that are added meanwhile.
  for (const [file, chain] of reach) for (const user of next(file)) add(user, [...chain, user]);
  return reach;
}

export const filesOf = (users: readonly User[], ...kinds: readonly Reference['kind'][]): string[] =>
  users.filter(({ kind }) => kinds.includes(kind)).map(({ file }) => file);
